<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import { plainText } from './format'

/** Shows the text of a paper, either as issued or as a preview. */
const props = defineProps<{
  agency: string
  title: string
  number?: string | null
  lines: readonly Schemas['ReadPaperPaperLine'][]
  /** The lines of the agency's template that replace agency, title and number, and the text of its page header and footer. */
  head?: readonly string[] | null
  margins?: readonly string[] | null
}>()

const blocks = computed(() => {
  const found: ({ form: Schemas['Field'][][] } | { rows: string[][] } | { kind: string, text: string, fileId?: string | null })[] = []
  for (const line of props.lines) {
    const last = found[found.length - 1]
    if (line.fields) { if (last && 'form' in last) last.form.push(line.fields); else found.push({ form: [line.fields] }) }
    else if (line.cells) { if (last && 'rows' in last) last.rows.push(line.cells); else found.push({ rows: [line.cells] }) }
    else found.push({ kind: line.kind, text: line.text ?? '', fileId: line.fileId })
  }
  return found
})
</script>

<template>
  <article class="paper print-whole">
    <template v-if="head">
      <component :is="line === title ? 'h1' : 'p'" v-for="(line, at) in head" :key="at" :class="line.includes(agency) ? 'agency' : 'no'">
        {{ plainText(line) }}
      </component>
    </template>
    <template v-else>
      <p class="agency">{{ agency }}</p>
      <h1>{{ title }}</h1>
      <p v-if="number" class="no">{{ number }}</p>
    </template>
    <template v-for="(block, at) in blocks" :key="at">
      <table v-if="'form' in block">
        <tbody>
          <tr v-for="(row, line) in block.form" :key="line">
            <template v-for="field in row" :key="field.label">
              <th scope="row">{{ field.label }}</th>
              <td :colspan="row.length === 1 ? 3 : 1">
                <span class="value">{{ plainText(field.value) }}</span>
                <img v-if="field.handwriting" :src="`data:image/png;base64,${field.handwriting}`" alt="手写签名" class="handwriting">
                <span v-if="field.signed" class="signed">{{ field.signed }}</span>
              </td>
            </template>
          </tr>
        </tbody>
      </table>
      <table v-else-if="'rows' in block" class="data">
        <thead><tr><th v-for="(cell, column) in block.rows[0]" :key="column" scope="col">{{ plainText(cell) }}</th></tr></thead>
        <tbody>
          <tr v-for="(row, line) in block.rows.slice(1)" :key="line"><td v-for="(cell, column) in row" :key="column">{{ plainText(cell) }}</td></tr>
        </tbody>
      </table>
      <figure v-else-if="block.kind === 'photo'">
        <img v-if="block.fileId" :src="`/api/files/${block.fileId}`" alt="" loading="lazy">
        <figcaption>{{ plainText(block.text) }}</figcaption>
      </figure>
      <p v-else :class="block.kind">{{ plainText(block.text) }}</p>
    </template>
    <p v-if="margins?.length" class="margins">页眉页脚：{{ plainText(margins.join('；')) }}</p>
  </article>
</template>

<style scoped>
.paper {
  max-width: 210mm; margin: 0 auto; padding: 20mm 18mm; background: var(--surface);
  border: 1px solid var(--line); font-family: "仿宋_GB2312", FangSong, "Noto Serif CJK SC", serif;
  font-size: 16px; line-height: 1.8; overflow-wrap: anywhere;
}
.agency, h1 { text-align: center; font-family: "方正小标宋简体", "Noto Serif CJK SC", serif; font-size: 24px; font-weight: 600; }
.no { text-align: center; margin-bottom: var(--gap-4); }
.text { text-indent: 2em; } .heading { text-indent: 2em; font-family: SimHei, "Noto Sans CJK SC", sans-serif; } .note { font-size: 14px; }
.caption { margin-top: var(--gap-3); font-family: SimHei, "Noto Sans CJK SC", sans-serif; font-size: 14px; text-align: center; }
.margins { margin-top: var(--gap-4); border-top: 1px solid var(--line); color: var(--ink-2); font-size: 12px; }
.sign { text-align: right; padding-right: 4em; } :not(.sign) + .sign { margin-top: 2em; }
table { width: 100%; border-collapse: collapse; font-size: 14px; }
th, td { border: 1px solid var(--ink); padding: 6px 8px; }
th { width: 92px; font-weight: 400; font-family: SimHei, sans-serif; text-align: center; }
.data th { width: auto; }
.value { white-space: pre-wrap; overflow-wrap: anywhere; } .signed { display: block; text-align: right; white-space: pre-line; }
.handwriting { display: block; max-width: 100%; max-height: 12mm; margin-left: auto; }
figure { margin: var(--gap-4) 0; break-inside: avoid; }
figure img { display: block; max-width: 100%; max-height: 82mm; margin: 0 auto var(--gap-2); }
figcaption { font-size: 14px; white-space: pre-line; }
@media (max-width: 700px) { .paper { padding: var(--gap-4) var(--gap-3); font-size: 15px; } .agency, h1 { font-size: 20px; } }
@media print { .paper { border: 0; padding: 0; max-width: none; } }
</style>
