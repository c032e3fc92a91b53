<template><span style="display: none"></span></template>

<script>
// Keeps the error of a setting in sight. An open menu could cover it, and it can be in a fold or outside the window.
module.exports = {
  mounted() { window.addEventListener("keyup", this.closeMenuAfterEnter); },
  beforeDestroy() { window.removeEventListener("keyup", this.closeMenuAfterEnter); },
  watch: {
    message() { this.revealError(); },
  },
  methods: {
    closeMenuAfterEnter({ key, target }) {
      if (key === "Enter") this.closeMenu(target.closest(".accord-controls .v-select"));
    },
    closeMenu(field) {
      // Vuetify has no property that closes the menu. The element belongs to its component, or to a wrapper of this.
      let component = field && field.__vue__;
      while (component && !("isMenuActive" in component)) [component] = component.$children;
      if (component) component.isMenuActive = false;
    },
    revealError() {
      if (!this.message) return;
      // the server's update of the field can arrive after that of this component
      const field = document.querySelector(".accord-controls .v-input.error--text");
      if (!field || !field.textContent.includes(this.message)) {
        if (this.$el.isConnected) requestAnimationFrame(this.revealError);
        return;
      }
      this.closeMenu(field);
      const fold = field.closest("details");
      if (fold) fold.open = true;
      field.scrollIntoView({ block: "nearest" });
    },
  },
};
</script>
