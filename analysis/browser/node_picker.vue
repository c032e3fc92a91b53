<template>
  <form class="accord-picker" @submit.prevent="submitNode" @focusin="mark(node)" @focusout="mark(null)">
    <select ref="menu" v-model="node" aria-label="Node that changes sides" @change="mark(node)">
      <option v-for="(name, at) in names" :value="at">{{ name }}{{ traitors.includes(at) ? " (traitor)" : "" }}</option>
    </select>
    <button ref="button" type="submit" :disabled="!!refusal" :title="refusal" :style="{ opacity: refusal ? 0.45 : 1 }">{{ traitors.includes(node) ? "Make honest" : "Make a traitor" }}</button>
  </form>
</template>

<script>
module.exports = {
  data() { return { node: 0 }; },
  computed: {
    refusal() { return this.traitors.includes(this.node) ? "" : this.limit; },
  },
  mounted() {
    // Each run has a new picker, which takes over the choice and the focus of the previous one.
    if (window.accordTurnedNode < this.names.length) {
      this.node = window.accordTurnedNode;
      this.$nextTick(() => this.$refs.button.focus({ preventScroll: true }));
    }
    delete window.accordTurnedNode;
  },
  methods: {
    mark(node) {
      window.dispatchEvent(new CustomEvent("accord-node", { detail: node }));
    },
    submitNode() {
      window.accordTurnedNode = this.node;
      this.event_turn(this.node);
    },
  },
};
</script>
