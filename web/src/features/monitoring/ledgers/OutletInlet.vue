<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import RequestButton from '@/ui/RequestButton.vue'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText, shortText } from '@/ui/format'
import type { FieldOverrides } from '@/ui/formOptions'

/** 进水口 of a water outlet: which logger measures the inflow, from a given day. */
const props = defineProps<{ outlet: string }>()
const emit = defineEmits<{ done: [] }>()
const load = useLoad(() => get('/api/ledgers/inlets', { outletId: props.outlet }))
const lines = computed(() => (load.data.value?.lines ?? []).filter(line => !line.supersededAt))
function fitLoggers(): FieldOverrides {
  const loggers = load.data.value?.loggers ?? []
  const choices = Object.fromEntries(loggers.map(one => [one.mn, `${one.name} ${one.mn}`]))
  return { mn: { choices, example: loggers.length ? '选择本企业的数采仪' : '本企业无其他废水数采仪' } }
}
async function onDone() { await load.reload(); emit('done') }
</script>

<template>
  <h3 class="muted gap-above">进水口监测</h3>
  <p v-if="lines.length === 0" class="hint">未登记进水口，按台账填报的进水衡算。</p>
  <p v-for="line in lines" :key="line.id" class="hint">
    自 {{ dayText(line.fromOn) }}
    起{{ line.mn ? `为${plainText(line.name ?? '数采仪')}（${line.mn}）` : '没有进水口监测' }}{{ line.note ? `，${plainText(line.note)}` : '' }}。{{ plainText(line.setBy) }}，{{
      shortText(line.setAt)
    }}
  </p>
  <p>
    <RequestButton path="/api/ledgers/inlets" word="登记进水口" verb="登记" permission="editSources" size="small" next="自起始日期起重新衡算，原结果留存。"
      :overrides="fitLoggers" :order="['mn']" :extra-body="{ outletId: outlet }" @done="onDone" />
  </p>
</template>
