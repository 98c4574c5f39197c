<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { dayText, plainText, today } from '@/ui/format'
import { yuan } from '../ordinary/case'
import TrackParts from '../ordinary/TrackParts.vue'
import { looksOf } from './looks'

/** One claim for damage: its current stage, and every entry with its papers. */
const id = String(useRoute().params.id)
const stages = ['初步核查', '启动索赔', '鉴定评估', '磋商或诉讼', '履行', '验收']
const stageOf = { raised: 0, screened: 1, notStarted: 1, appraising: 2, negotiating: 3, suing: 3, lost: 3, performing: 4, performed: 5, accepted: 6 }
const initialDate = (act: string) => ['start', 'decline', 'reject'].includes(act) ? {} : { on: today() }
</script>

<template>
  <WorkflowPage :path="`/api/damage-claims/${id}`" topic="damage-claims" own-papers :title="it => `${it.liable}生态环境损害赔偿`" :subtitle="it => it.caseNumber"
    :state="it => words.DamageState[it.state]" :due="it => it.performBy"
    :other-due="it => it.state === 'performing' ? null : it.dueAt" :initial="(_, act) => initialDate(act)"
    :looks="looksOf(['screen', 'start', 'appraise', 'agree', 'judge', 'perform', 'accept'])"
    :facts="it => [
      ['赔偿义务人', it.liable], ['磋商部门', it.negotiator], ['评估数额', it.appraised === null ? null : yuan(it.appraised)],
      ['赔偿金', it.owed === null ? null : `应缴 ${yuan(it.owed)}，已缴 ${yuan(it.paid)}`], ['修复内容', it.repair], ['履行期限', it.performBy], ['损害事实', it.harm],
    ]">
    <template #default="{ thing, reload }">
      <ol class="stages unmarked small-text gap-above" aria-label="办理进度">
        <li v-for="(stage, at) in stages" :key="stage" :class="{ done: at < stageOf[thing.state] }"
          :aria-current="at === stageOf[thing.state] ? 'step' : undefined">
          {{ at < stageOf[thing.state] ? '✓ ' : '' }}{{ stage }}
        </li>
      </ol>
      <ol class="entries unmarked small-text gap-above">
        <li v-for="(entry, at) in thing.entries" :key="at">
          <b>{{ dayText(entry.on) }} {{ words.DamageStep[entry.step].word }}</b> <span class="hint">{{ plainText(entry.byName) }}</span>
          <p>{{ plainText(entry.text) }}</p>
          <p v-for="one in entry.files" :key="one.id">
            <a :href="`/api/damage-claims/${id}/files/${one.id}`" target="_blank" rel="noopener">{{ plainText(one.name) }}</a>
          </p>
        </li>
      </ol>
      <TrackParts :track="thing" @done="reload" />
    </template>
  </WorkflowPage>
</template>

<style scoped>
.stages { display: flex; gap: 4px; } .stages li { flex: 1; padding-top: 6px; border-top: 4px solid var(--line); color: var(--ink-2); }
.stages .done { border-color: var(--accent); } .stages [aria-current] { border-color: var(--near-text); color: var(--ink); font-weight: 600; }
.entries li { margin-bottom: var(--gap-2); padding-left: var(--gap-3); border-left: 3px solid var(--line); }
p { white-space: pre-line; overflow-wrap: anywhere; }
</style>
