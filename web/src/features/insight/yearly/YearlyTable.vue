<script setup lang="ts" generic="Cell extends { heading: string }">
/** One table of a yearly report: a box for each figure, so that sixteen columns fit any window. */
defineProps<{ sheet: { title: string, note: string, cells: readonly Cell[] } }>()
defineSlots<{ default(props: { cell: Cell }): unknown }>()
</script>

<template>
  <section class="yearly">
    <h3 class="subheading">{{ sheet.title }}</h3>
    <dl>
      <div v-for="cell in sheet.cells" :key="cell.heading"><dt>{{ cell.heading }}</dt><dd><slot :cell="cell" /></dd></div>
    </dl>
    <p class="hint">{{ sheet.note }}</p>
  </section>
</template>

<style scoped>
dl { display: grid; grid-template-columns: repeat(auto-fill, minmax(104px, 1fr)); margin: 0 0 var(--gap-1); padding: 1px 0 0 1px; text-align: center; }
dl > div { display: flex; flex-direction: column; margin: -1px 0 0 -1px; border: 1px solid var(--line); }
dt { display: grid; flex: 1; place-items: center; padding: var(--gap-1); background: var(--page); font-size: 13px; }
dd { padding: var(--gap-1); font-size: 17px; }
</style>
