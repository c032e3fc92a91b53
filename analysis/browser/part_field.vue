<template>
  <div @input.capture="isTyping = true" @input="isTyping = false" @keydown.capture="pressKey" @focusin="enter" @focusout="leave">
    <v-combobox
      v-bind="attributes" :class="class_" :label="label" :hint="hint" persistent-hint :placeholder="placeholder" persistent-placeholder
      :items="items" :error-messages="error_messages" :menu-props="{ contentClass: 'accord-menu' }"
      :model-value="text || null" @update:model-value="change" v-model:menu="isOpen"
    ></v-combobox>
  </div>
</template>

<script>
// Vuetify reports each typed letter as a new value. The server gets a text only after Enter, after a choice in the menu,
// or when the user leaves the field.
const isInMenu = (element) => Boolean(element?.closest(".accord-menu"));

export default {
  data() { return { text: "", reported: "", isOpen: false, isTyping: false }; },
  watch: {
    value: { immediate: true, handler() { this.showValue(); } },
  },
  methods: {
    showValue() {
      this.text = this.reported = this.value;
      if (!this.isOpen) this.$nextTick(() => (this.isOpen = false)); // Vuetify opens the menu for any new text
    },
    change(text) {
      this.text = text ?? "";
      if (!this.isTyping) this.report();
    },
    pressKey(event) {
      if (event.key !== "Enter" || event.isComposing) return;
      event.stopPropagation(); // Vuetify would open the menu, which can cover an error
      this.isOpen = false;
      this.report();
    },
    enter({ target, relatedTarget }) {
      if (!isInMenu(relatedTarget)) target.select?.(); // the first typed letter replaces the text
    },
    leave({ relatedTarget }) {
      if (!isInMenu(relatedTarget)) this.report();
    },
    report() {
      if (this.text !== this.reported) this.event_chosen(this.text);
      this.reported = this.text;
    },
  },
};
</script>
