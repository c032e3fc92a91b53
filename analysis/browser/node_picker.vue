<template>
  <form class="accord-picker" @submit.prevent="event_turn(node)" @focusin="mark(node)" @focusout="mark(null)">
    <select v-model="node" aria-label="Node that changes sides" @change="mark(node)">
      <option v-for="(name, at) in names" :value="at">{{ name }}{{ traitors.includes(at) ? " (traitor)" : "" }}</option>
    </select>
    <button type="submit" :disabled="!!refusal" :title="refusal" :style="{ opacity: refusal ? 0.45 : 1 }">{{ traitors.includes(node) ? "Make honest" : "Make a traitor" }}</button>
  </form>
</template>

<script>
module.exports = {
  data() { return { node: 0 }; },
  computed: {
    refusal() { return this.traitors.includes(this.node) ? "" : this.limit; },
  },
  watch: {
    names() { if (this.node >= this.names.length) this.node = 0; },
  },
  methods: {
    mark(node) {
      window.dispatchEvent(new CustomEvent("accord-node", { detail: node }));
    },
  },
};
</script>
