<script setup lang="ts">
import { computed, onActivated, onBeforeUnmount, onDeactivated, onMounted } from 'vue'
import Code from '@/field/ui/Code.vue'
import { onSheet, type Label } from './labels'

/** Labels on A4 sheets of 3 by 7, each 63.5 by 38.1 mm. */
const props = defineProps<{ labels: readonly Label[] }>()
const emit = defineEmits<{ printed: [] }>()
const sheets = computed(() =>
  Array.from({ length: Math.ceil(props.labels.length / onSheet) }, (_, at) => props.labels.slice(at * onSheet, (at + 1) * onSheet)))
const onPrinted = () => emit('printed')

// While this tab is active the whole document uses the labels' page format, because a single landscape page before the labels would shrink them all.
function setLabelPage(isActive: boolean) {
  document.body.style.setProperty('page', isActive ? 'labels' : null)
  if (isActive) addEventListener('afterprint', onPrinted)
  else removeEventListener('afterprint', onPrinted)
}
for (const hook of [onMounted, onActivated]) hook(() => setLabelPage(true))
for (const hook of [onDeactivated, onBeforeUnmount]) hook(() => setLabelPage(false))
</script>

<template>
  <div class="sheets rolls">
    <div v-for="(sheet, page) in sheets" :key="page" class="sheet">
      <div v-for="(label, at) in sheet" :key="at" class="label">
        <Code :text="label.code" :label="`二维码 ${label.title}`" />
        <div><b>{{ label.title }}</b><p v-for="line in label.lines" :key="line">{{ line }}</p></div>
      </div>
    </div>
  </div>
</template>

<style scoped>
.sheet {
  display: grid; grid-template-columns: repeat(3, 63.5mm); grid-auto-rows: 38.1mm; column-gap: 2.5mm; width: 210mm; height: 296mm;
  margin: 0 auto var(--gap-3); padding: 15.1mm 7.2mm 0; background: #fff; color: #000;
}
.label { display: grid; grid-template-columns: 29mm 1fr; align-items: center; padding: 0 1.5mm; overflow: hidden; outline: 1px dashed var(--line); }
.label b { font: 700 11pt ui-monospace, Consolas, monospace; }
.label p { margin: 1mm 0 0; font-size: 8.5pt; line-height: 1.3; }
.label div { overflow-wrap: anywhere; }
@page labels { size: A4 portrait; margin: 0; }
@media print {
  .sheets { margin: calc(-1 * var(--gap-4)); }
  .sheet { margin: 0; break-inside: avoid; }
  .label { outline: 0; }
}
</style>
