<script setup lang="ts">
import { get } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText, shortText } from '@/ui/format'

/** 抽取凭证: what was fixed when the lists were sealed, what was drawn, and the history. */
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ back: [] }>()
const session = useSession()
const drawLists = useLoad(() => get(`/api/draws/${props.id}/lists`), session.may('dispatchTasks'))
useLive('draws', () => { if (session.may('dispatchTasks')) void drawLists.reload() })
</script>

<template>
  <WorkflowPage :path="`/api/draws/${id}`" topic="draws" :title="it => it.number" :subtitle="it => `${it.year}年第${it.quarter}季度双随机抽查`"
    :state="it => words.DrawState[it.state]" :due="it => it.publishBy" :beside="['substitute']"
    :looks="{ annul: { danger: true }, publishFinished: { confirm: '已办结的结果立即公开，其余办结后公开。' } }"
    :facts="it => [['抽取', it.quotas.filter(quota => quota.count)
      .map(quota => `${quota.name} ${quota.objects} 家抽 ${quota.count} 家`).join('；')], ['检查人员', `${it.inspectors} 名`], ['定向范围', it.scope],
      ['抽查事项', it.matters.map(matter => matter.name).join('、') || '与对象有关的全部事项'],
      ['期限', `${dayText(it.visitBy ?? it.publishBy)}前查完，${dayText(it.publishBy)}前公开`],
      ['封存', `${plainText(it.preparedBy)}，${shortText(it.preparedAt)}`], ['联合部门', it.partners.join('、')],
      ['公开随机数', `${plainText(it.valueName)}，${it.valueAt ? shortText(it.valueAt) : dayText(it.valueOn)} 公布`], ['录入的数', it.value],
      ['作废理由', it.voidedFor]]">
    <template #default="{ thing }">
      <div class="bar in-row-wide gap-around">
        <el-button v-if="thing.drawnAt && thing.state !== 'voided'" @click="emit('back')">‹ 回到进度</el-button>
        <a :href="`/public/draws/${id}`" target="_blank" rel="noopener">公开页面</a>
      </div>
      <details class="gap-below" :open="Boolean(thing.drawnAt)">
        <summary>抽取凭证</summary>
        <p>名单的校验码 <code>{{ thing.poolDigest }}</code></p>
        <p>随机种子的校验码 <code>{{ thing.secretDigest }}</code></p>
        <p class="hint">两个校验码在封存时已公开。全部办结后公开名单和随机种子，任何人均可复算抽取和递补的结果。</p>
      </details>
      <template v-if="drawLists.data.value">
        <table v-if="drawLists.data.value.picks.length" class="picks ruled">
          <thead><tr><th>序号</th><th>抽中的企业</th><th>抽中的人员</th><th>检查日期</th><th>任务</th><th>结果</th></tr></thead>
          <tbody><tr v-for="pick in drawLists.data.value.picks" :key="pick.taskId">
            <td>{{ pick.place > thing.quotas.reduce((all, quota) => all + quota.count, 0) ? '递补' : pick.place }}</td>
            <td><RouterLink :to="`/${pick.isBody ? 'third-parties' : 'sources'}/${pick.enterpriseId}`">{{ plainText(pick.name) }}</RouterLink></td>
            <td>{{ plainText(pick.inspectors.join('、')) || '未抽到' }}</td>
            <td>{{ pick.visitOn ? dayText(pick.visitOn) : '未定' }}</td>
            <td><RouterLink :to="`/tasks/${pick.taskId}`">{{ words.TaskState[pick.task].word }}</RouterLink></td><td>{{ pick.result }}</td>
          </tr></tbody>
        </table>
        <p v-else-if="thing.state !== 'voided'" class="hint">名单已封存。公开随机数公布后，由两人先后录入，随即抽取。</p>
      </template>
    </template>
  </WorkflowPage>
</template>

<style scoped>
summary { color: var(--accent); }
details p { margin-top: var(--gap-1); } code { font-family: var(--mono); font-size: 12px; overflow-wrap: anywhere; }
</style>
