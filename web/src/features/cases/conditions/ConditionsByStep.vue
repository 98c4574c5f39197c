<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import CitedWords from '@/features/cases/cause-selection/CitedWords.vue'
import { roleWords } from '@/frame/roles'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { today } from '@/ui/format'
import { arrange, citable } from './conditions'
import ConditionTable from './ConditionTable.vue'

const { query } = defineProps<{ query: string }>()
const load = useLoad(() => get('/api/case-conditions'))
const arrangedConditions = computed(() => arrange(load.data.value ?? [], query))
const openCitation = ref('')
const scrollToStage = (stage: string) => document.getElementById(`stage-${stage}`)?.scrollIntoView()
</script>

<template>
  <div class="conditions">
    <header class="card">
      <p class="hint">不满足下列条件时，任何人均无法办理，其他系统通过接口办理同样受限。</p>
      <nav class="line no-print" aria-label="阶段">
        <button v-for="stage in arrangedConditions.stages" :key="stage.key" type="button" class="as-link"
          @click="scrollToStage(stage.key)">{{ stage.title }}</button>
      </nav>
    </header>
    <LoadState :load="load">
      <div class="conditions">
        <section v-if="arrangedConditions.shared.length" class="card">
          <h2>各步骤共同的条件</h2>
          <ConditionTable :conditions="arrangedConditions.shared" @read="openCitation = $event" />
        </section>
        <p v-else-if="!arrangedConditions.stages.length" class="card hint" role="status">未找到。请更换关键词，或只输入条号。</p>
        <section v-for="stage in arrangedConditions.stages" :id="`stage-${stage.key}`" :key="stage.key" class="card">
          <h2>{{ stage.title }}</h2>
          <article v-for="(step, at) in stage.steps" :key="at" class="keep gap-above">
            <div class="line">
              <h3>{{ step.word }}</h3>
              <span class="hint">办理人：{{ step.by.map(role => roleWords[role]).join('、') }}</span>
              <span v-if="step.procedure" class="hint">程序状态：{{ step.procedure.from.join('、') }}</span>
              <span v-else class="hint">{{ step.from.length ? `案件状态：${step.from.map(state => words.CaseState[state].word).join('、')}` : '在线索上办理' }}</span>
            </div>
            <ConditionTable v-if="step.conditions.length" :conditions="step.conditions" @read="openCitation = $event" />
            <p v-if="step.hasUnlistedConditions" class="hint">本步骤的其他条件由系统在办理时检查，未在此列出。</p>
            <p v-else-if="!step.conditions.length" class="hint">暂无其他条件。</p>
          </article>
        </section>
      </div>
    </LoadState>
    <el-dialog :model-value="Boolean(openCitation)" title="条文原文" width="720px" append-to-body @close="openCitation = ''">
      <CitedWords v-if="openCitation" :penalty="citable(openCitation)" :day="today()" />
    </el-dialog>
  </div>
</template>

<style scoped>
.conditions, header { display: grid; gap: var(--gap-3); }
.line { display: flex; flex-wrap: wrap; align-items: baseline; gap: var(--gap-1) var(--gap-4); }
section { scroll-margin-top: 90px; }
@media print { .conditions { display: block; } h2 { break-after: avoid; } }
</style>
