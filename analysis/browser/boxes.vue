<template>
  <fieldset class="accord-boxes">
    <legend>{{ label }}</legend>
    <label v-for="(each, place) in choices" :key="each" :title="each">
      <input type="checkbox" :value="each" :checked="value.includes(each)" @change="change(each, $event.target.checked)"> {{ texts[place] }}
    </label>
  </fieldset>
</template>

<script>
module.exports = {
  methods: {
    change(each, chosen) {
      this.event_chosen(chosen ? [...this.value, each] : this.value.filter((other) => other !== each));
    },
  },
};
</script>
