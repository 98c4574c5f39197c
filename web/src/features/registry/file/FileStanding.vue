<script setup lang="ts">
import { get } from '@/api/client'
import { words } from '@/api/words'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useFollowingLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import DeductionTable from '../credit/DeductionTable.vue'

/** 信用和风险: the published credit level, the score that the last twelve months' record would give, and the source's risk factors. */
const props = defineProps<{ source: string, on?: string }>()
const load = useFollowingLoad(() => get(`/api/sources/${props.source}/credit`, { on: props.on }))
</script>

<template>
  <section class="card" aria-label="信用和风险">
    <h2 class="gap-below">信用和风险</h2>
    <LoadState :load="load" :rows="3">
      <template #default="{ data }">
        <p>
          <RouterLink v-if="data.ratingId && data.level" :to="`/credit/${data.ratingId}`">
            <StateTag v-bind="words.CreditLevel[data.level]" /> {{ data.year }} 年度公布
          </RouterLink>
          <span v-else>尚未公布过信用等级</span>
        </p>
        <p>近 12 个月的记录折合 <b>{{ data.points }}</b> 分，相当于 {{ words.CreditLevel[data.liveLevel].word }}</p>
        <DeductionTable :deductions="data.deductions" />
        <template v-if="data.risk">
          <p class="risk"><StateTag v-bind="words.RiskLevel[data.risk.level]" /> {{ data.risk.points }} 分</p>
          <ul class="parts unmarked gap-above">
            <li v-for="part in data.risk.parts" :key="part.name"><b>{{ part.points }}</b> {{ part.name }} <small>{{ plainText(part.why) }}</small></li>
          </ul>
        </template>
      </template>
    </LoadState>
  </section>
</template>

<style scoped>
.risk { margin-top: var(--gap-3); padding-top: var(--gap-3); border-top: 1px solid var(--line); }
.parts b { display: inline-block; min-width: 26px; text-align: right; margin-right: var(--gap-2); }
small { color: var(--ink-2); }
</style>
