<script setup lang="ts">
import { computed, ref } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useSession } from '@/frame/session'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayName, plainText } from '@/ui/format'
import PlanCheck from '../tasks/PlanCheck.vue'

/** The checklist derived from the permit, and the planned visits that can include it. */
const props = defineProps<{ source: string }>()
const mayDispatch = useSession().may('dispatchTasks')
const load = useLoad(() => get(`/api/sources/${props.source}/permit/checklist`))
const sourceLoad = useLoad(() => get(`/api/sources/${props.source}`), mayDispatch)
useLive(['permits', 'sources', 'tasks'], () => void load.reload())
const questions = computed(() => load.data.value?.questions ?? [])
const groups = computed(() => [...new Set(questions.value.map(one => one.group))]
  .map(name => ({ name, items: questions.value.filter(one => one.group === name) })))
const isChecklistOpen = ref(false)
const isPlanOpen = ref(false)

async function toggleChecklist(visit: Schemas['PermitVisitsPlannedVisit']) {
  const body = { taskId: visit.id, version: visit.version, included: !visit.included }
  await perform(() => call('POST', `/api/sources/${props.source}/permit/checklist`, body), `已${body.included ? '并入' : '取消'}，手机联网后更新清单`)
  await load.reload()
}
</script>

<template>
  <section class="card" aria-label="按证检查清单">
    <header class="gap-below">
      <h2>按证检查清单 <small>{{ groups.length }} 组 {{ questions.length }} 题</small></h2>
      <button type="button" class="as-link" @click="isChecklistOpen = true">查看全部 ›</button>
    </header>
    <LoadState :load="load" :rows="5">
      <template #default="{ data }">
        <p v-for="one in questions.filter(each => each.first).slice(0, 3)" :key="one.id" class="first">
          <StateTag word="先查" tone="near" /><b>{{ plainText(one.text) }}</b>
        </p>
        <div class="groups"><p v-for="group in groups" :key="group.name">{{ group.name }}<span><b>{{ group.items.length }}</b> 题</span></p></div>
        <footer v-for="visit in data.visits" :key="visit.id">
          <RouterLink :to="`/tasks/${visit.id}`">
            {{ visit.visitOn ? `${dayName(visit.visitOn)}的检查` : visit.number }}，{{ visit.included ? '已' : '不' }}含本清单
          </RouterLink>
          <el-button v-if="mayDispatch && !visit.drawn" @click="toggleChecklist(visit)">{{ visit.included ? '取消并入' : '并入本次检查' }}</el-button>
        </footer>
        <footer v-if="data.visits.every(visit => visit.drawn && !visit.included)">
          <span class="hint">事项含“排污许可执行情况”的检查均附带该清单。</span>
          <el-button v-if="sourceLoad.data.value" @click="isPlanOpen = true">派发检查</el-button>
        </footer>
      </template>
    </LoadState>
    <PlanCheck v-if="sourceLoad.data.value" v-model:open="isPlanOpen" :source="sourceLoad.data.value" matter="permit" element="other" />
    <el-dialog v-model="isChecklistOpen" title="按证检查清单" width="min(720px, 94vw)" top="5vh" append-to-body>
      <p class="hint">由档案生成，与行业清单合成一份，检查开始后不再改变。排放口和治理设施较多时，仅检查其中一部分。</p>
      <template v-for="group in groups" :key="group.name">
        <h3 class="subheading">{{ group.name }}</h3>
        <p v-for="one in group.items" :key="one.id" class="whole">{{ plainText(one.text) }}<br><small>{{ plainText(one.how) }}（{{ one.article }}）</small></p>
      </template>
    </el-dialog>
  </section>
</template>

<style scoped>
header, footer, .groups p { display: flex; justify-content: space-between; align-items: center; gap: var(--gap-2); }
small { color: var(--ink-2); font-size: 12px; font-weight: 400; }
.first, .groups, footer, .whole { padding: var(--gap-2) 0; border-top: 1px solid var(--line); font-size: var(--text-table); }
.first { display: grid; grid-template-columns: auto 1fr; align-items: center; gap: var(--gap-2); }
.groups { display: grid; grid-template-columns: 1fr 1fr; gap: var(--gap-1) var(--gap-6); }
footer:last-child { padding-bottom: 0; }
</style>
