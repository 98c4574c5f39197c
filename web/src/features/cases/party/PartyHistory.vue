<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import { dateText, plainText } from '@/ui/format'

/** Shows where each detail of a party came from, and its earlier values. */
const props = defineProps<{ history?: readonly Schemas['PartyRevision'][] | null }>()
type Revision = Schemas['PartyRevision']
const sourceOf = (revision: Revision) => plainText(revision.source) + (revision.at ? ` ${dateText(revision.at)}` : '')
const details = computed(() => [...new Set(props.history?.map(revision => revision.field))].map(field => {
  const revisions = props.history!.filter(revision => revision.field === field).reverse()
  const earlier = revisions.map((revision, at) => ({ value: revision.before, given: revisions.at(at + 1) })).filter(({ value }) => value)
  return { field, latest: revisions[0]!, earlier }
}))
const corrected = computed(() => details.value.filter(detail => detail.earlier.length).map(detail => detail.latest.label))
</script>

<template>
  <details v-if="details.length" class="party-history">
    <summary>信息来源<b v-if="corrected.length">（{{ corrected.join('、') }}已更正）</b></summary>
    <dl>
      <template v-for="{ field, latest, earlier } in details" :key="field">
        <dt>{{ latest.label }}</dt>
        <dd>
          {{ plainText(latest.after) || '未登记' }} <small>{{ sourceOf(latest) }}</small>
          <div v-for="({ value, given }, at) in earlier" :key="at" class="earlier">
            原为 {{ plainText(value) }} <small v-if="given">{{ sourceOf(given) }}</small>
          </div>
        </dd>
      </template>
    </dl>
  </details>
</template>

<style scoped>
.party-history { margin: var(--gap-1) 0; font-size: 13px; }
summary { color: var(--ink-2); } summary b { color: var(--near-text); font-weight: 400; }
dl { display: grid; grid-template-columns: auto minmax(0, 1fr); gap: 2px var(--gap-2); margin: var(--gap-1) 0 0; }
dt, small, .earlier { color: var(--ink-2); } small { display: inline-block; font-size: 12px; }
</style>
