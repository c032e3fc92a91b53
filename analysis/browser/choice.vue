<template>
  <label class="accord-choice">
    <span>{{ label }}</span>
    <select :value="value" :title="hint" :data-control="control" @change="event_chosen($event.target.value)">
      <option v-for="(each, place) in choices" :key="each" :value="each" :title="each">{{ texts[place] }}</option>
    </select>
  </label>
</template>

<script>
export default {};
</script>
