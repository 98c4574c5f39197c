<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import { plainText } from '@/ui/format'
import type { CaseFileView } from '../ordinary/case'
import { blocksOf } from './links'

type Link = Schemas['EvidenceLink']

/** A table of the evidence by the elements of the violation. An element without evidence is shown as a gap. */
const props = defineProps<{ file: CaseFileView, editing?: boolean }>()
const links = defineModel<Link[]>({ required: true })
const blocks = computed(() => blocksOf(props.file))
const evidence = computed(() => props.file.evidence.filter(one => !one.excluded))

const isLinked = (elementId: string, evidenceId: string) => links.value.some(one => one.elementId === elementId && one.evidenceId === evidenceId)
const proofOf = (elementId: string) => props.file.elements.find(one => one.element.id === elementId)
const canProve = (elementId: string, evidenceId: string) => proofOf(elementId)?.fitting.includes(evidenceId)
const countLinks = (elementId: string) => links.value.filter(one => one.elementId === elementId).length
function setLink(elementId: string, evidenceId: string, on: boolean) {
  links.value = on ? [...links.value, { elementId, evidenceId }] : links.value.filter(one => one.elementId !== elementId || one.evidenceId !== evidenceId)
}
</script>

<template>
  <div v-for="{ title, elements } in blocks" :key="title" class="scroll rolls" tabindex="0" role="group" :aria-label="`${title}要件与证据对照表`">
    <table class="ruled">
      <caption v-if="title">{{ title }}</caption>
      <thead>
        <tr>
          <th scope="col">证据</th>
          <th v-for="element in elements" :key="element.id" scope="col" :title="`常用证据：${element.how}`" :class="{ gap: !countLinks(element.id) }">
            {{ element.own }}<small v-if="editing">{{ element.accepts ? `只能是${element.accepts}` : element.how }}</small>
          </th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="{ evidence: piece } in evidence" :key="piece.id">
          <th scope="row" :title="piece.proves">{{ piece.ordinal }}. {{ plainText(piece.name) }}</th>
          <td v-for="element in elements" :key="element.id" :class="{ gap: !countLinks(element.id) }">
            <template v-if="editing">
              <el-checkbox v-if="canProve(element.id, piece.id)" :model-value="isLinked(element.id, piece.id)" :aria-label="`${piece.name}证明${element.name}`"
                @update:model-value="on => setLink(element.id, piece.id, Boolean(on))" />
              <small>{{ canProve(element.id, piece.id) ? isLinked(element.id, piece.id) ? proofOf(element.id)?.presumed[piece.id] : '' : '不能证明' }}</small>
            </template>
            <b v-else-if="isLinked(element.id, piece.id)" class="proves">证明</b>
          </td>
        </tr>
      </tbody>
      <tfoot>
        <tr>
          <th scope="row">合计</th>
          <td v-for="element in elements" :key="element.id"
            :class="{ gap: !countLinks(element.id) }">{{ countLinks(element.id) ? `${countLinks(element.id)} 份` : '缺证据' }}</td>
        </tr>
      </tfoot>
    </table>
  </div>
</template>

<style scoped>
.scroll + .scroll { margin-top: var(--gap-4); }
caption { padding: 4px 8px; }
th, td { text-align: center; }
thead th { vertical-align: top; } td small { color: var(--ink-2); } small { display: block; font-size: 12px; font-weight: 400; }
tr > th:first-child { min-width: 200px; text-align: left; overflow-wrap: anywhere; }
.proves { color: var(--in-time-text); font-weight: 500; }
.gap { background: #fdf6e3; } tfoot .gap { color: var(--near-text); font-weight: 600; }
</style>
