<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useDivisions } from '@/frame/divisions'
import ListLead from '@/ui/list/ListLead.vue'
import { useLive } from '@/ui/useLive'
import { useFollowingLoad } from '@/ui/useLoad'
import { dayText, moneyText } from '@/ui/format'
import FineEquation from './FineEquation.vue'
import { shares } from './shares'

/** The sums of the ledger on its day, and at the ends of the months before. A month opens the ledger of its last day. */
const props = defineProps<{ on?: string, q?: string, from?: string, to?: string, owing?: number }>()
const emit = defineEmits<{ choose: [day: string] }>()
const divisions = useDivisions()
const query = computed(() => ({
  on: props.on || undefined, q: props.q || undefined, from: props.from || undefined, to: props.to || undefined, ...divisions.scope,
}))
const load = useFollowingLoad(() => get('/api/fines/totals', query.value))
useLive('cases', () => void load.reload())
const maxTotal = computed(() => Math.max(1, ...(load.data.value?.months ?? []).map(month => month.imposed + month.lateFee)))
const describeMonth = (month: Schemas['ReadFinesSums']) => `截至 ${month.on}：${shares.map(({ key, word }) => `${word} ${moneyText(month[key], '万元')}`).join('，')}`
function owingText({ notYetDue, overdue }: Schemas['ReadFinesSums']) {
  if (notYetDue + overdue === 0) return '无待缴罚款。'
  return `${props.owing ? `${props.owing} 件` : '尚有罚款'}待缴，共 ${moneyText(notYetDue + overdue)}，${overdue ? `其中逾期 ${moneyText(overdue)}` : '无逾期'}。`
}
</script>

<template>
  <ListLead v-if="load.data.value?.total.count" :says="owingText(load.data.value.total)" :urgent="load.data.value.total.overdue > 0" />
  <section v-if="load.data.value?.total.count" class="totals" aria-label="台账合计">
    <div>
      <p class="hint">截至 {{ dayText(load.data.value.total.on) }} 日终，共 {{ load.data.value.total.count }} 件，不含导入的已结案决定。金额单位：元</p>
      <FineEquation :sums="load.data.value.total" />
    </div>
    <div class="months" role="group" aria-label="各月月末的累计数">
      <button v-for="month in load.data.value.months" :key="month.on" type="button" :title="describeMonth(month)" :aria-label="describeMonth(month)"
        @click="emit('choose', month.on)">
        <i v-for="{ key, colour } in [...shares].reverse()" :key="key" :style="{ height: `${month[key] / maxTotal * 68}px`, background: colour }" />
        <span>{{ Number(month.on.slice(5, 7)) }}月</span>
      </button>
    </div>
  </section>
</template>

<style scoped>
.totals { display: flex; flex-wrap: wrap; gap: var(--gap-3) var(--gap-6); align-items: flex-end; padding: var(--gap-2) var(--gap-4) var(--gap-3); }
.totals > div:first-child { display: grid; flex: 2 1 620px; gap: var(--gap-2); }
.months { display: flex; flex: 1 1 340px; height: 90px; }
button { display: flex; flex: 1; flex-direction: column; align-items: center; justify-content: flex-end; min-width: 0; padding: 0; border: 0; background: none;
  font: inherit; font-size: 12px; cursor: pointer; }
i { width: 64%; } span { width: 100%; border-top: 1px solid var(--line); color: var(--ink-2); white-space: nowrap; }
</style>
