<template>
  <v-btn icon variant="text" aria-label="Light or dark colours" @click="chooseNext"><v-icon>{{ icon }}</v-icon></v-btn>
</template>

<script>
// Solara's own button has no label, and does not follow the system's colours in every version of Solara.
const STORED = ":solara:theme.variant"; // Solara's page reads the choice here, too
const CHOICES = {
  auto: { icon: "mdi-brightness-auto", next: "dark" },
  dark: { icon: "mdi-weather-night", next: "light" },
  light: { icon: "mdi-weather-sunny", next: "auto" },
};
const system = matchMedia("(prefers-color-scheme: dark)");

export default {
  data: () => ({ choice: JSON.parse(localStorage.getItem(STORED)) ?? "auto" }),
  computed: {
    icon() { return CHOICES[this.choice].icon; },
  },
  mounted() {
    this.applyChoice();
    system.addEventListener("change", this.applyChoice);
  },
  beforeUnmount() { system.removeEventListener("change", this.applyChoice); },
  methods: {
    chooseNext() {
      this.choice = CHOICES[this.choice].next;
      this.applyChoice();
    },
    applyChoice() {
      localStorage.setItem(STORED, JSON.stringify(this.choice));
      const systemTheme = system.matches ? "dark" : "light";
      this.$vuetify.theme.global.name = this.choice === "auto" ? systemTheme : this.choice;
    },
  },
};
</script>
