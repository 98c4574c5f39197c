<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import DateTimeText from '@/ui/DateTimeText.vue'
import { useBusy } from '@/ui/feedback'
import { plainText, spanText, toMillis } from '@/ui/format'

/** The points that an officer considers before a visit: the finding's confidence, its start, possible innocent causes, and whether a replay gives the same
 * result. */
const props = defineProps<{ finding: Schemas['ReadFindingFindingFile'] }>()

const confidence = computed(() => (props.finding.score >= 0.85 ? '高' : props.finding.score >= 0.6 ? '中' : '低'))
const replayResult = shallowRef<Schemas['ReplayFindingReplayed']>()
const { busy, run } = useBusy()

async function replay() {
  replayResult.value = await run(() => get(`/api/findings/${props.finding.id}/replay`))
}
</script>

<template>
  <div class="weighed">
    <div>
      <h3>置信度</h3>
      <p><b>{{ confidence }}</b> {{ finding.score.toFixed(2) }}</p>
      <meter :value="finding.score" aria-label="置信度" />
      <p class="hint">偏离的明显程度，不是违法概率</p>
    </div>
    <div>
      <h3>起始时间</h3>
      <p><b><DateTimeText :value="finding.fromAt" /></b></p>
      <p class="hint">涉及 {{ spanText(toMillis(finding.toAt) - toMillis(finding.fromAt)) }}</p>
    </div>
    <div>
      <h3>模型版本</h3>
      <p v-if="finding.ruleSince"><b>{{ finding.ruleSince }}</b> 版</p>
      <p class="hint" :title="finding.ruleDigest">校验值 {{ finding.ruleDigest.slice(0, 12) }}</p>
      <el-button v-if="finding.mayReplay" size="small" :loading="busy" @click="replay()">按此版本复算</el-button>
    </div>
    <div class="causes">
      <h3>可能的正常原因</h3>
      <ul class="bulleted"><li v-for="cause in finding.innocent" :key="cause">{{ cause }}</li></ul>
    </div>
  </div>
  <el-alert v-if="replayResult" :type="replayResult.same ? 'success' : 'warning'" :title="plainText(replayResult.sentence)" :closable="false" show-icon
    class="replayed" />
</template>

<style scoped>
.weighed { display: flex; flex-wrap: wrap; gap: var(--gap-3); margin-bottom: var(--gap-3); }
.weighed > div { flex: 1 1 170px; padding: var(--gap-3); border-radius: var(--radius); background: var(--page); }
.weighed > .causes { flex: 1.6 1 260px; }
h3 { margin: 0 0 var(--gap-1); font-size: 13px; font-weight: normal; color: var(--ink-2); }
p { margin: 0 0 var(--gap-1); }
b { font-size: 18px; }
meter { width: 100%; }
.replayed { margin-bottom: var(--gap-3); }
</style>
