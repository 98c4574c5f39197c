<script setup lang="ts">
import { ElRate } from 'element-plus'
import 'element-plus/es/components/rate/style/css'
import { computed } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import { usePage } from '@/frame/usePage'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { numberText, plainText, stretchText } from '@/ui/format'
import type { FormOptions } from '@/ui/formOptions'
import SessionExams from '../examining/SessionExams.vue'
import { useColleagues } from '../library/colleagues'
import { choice } from './choices'

const id = usePage().param('id')
const trainers = useColleagues('runTraining')
const roll = useLoad(() => get(`/api/training-sessions/${id}/roll`))
useLive('training-sessions', () => void roll.reload())
const people = computed(() => roll.data.value?.people ?? [])
const ratingItems = [['content', '课程内容'], ['trainer', '讲师授课'], ['use', '对工作的帮助']] as const

const stars = { control: { is: ElRate, takes: () => ({ size: 'large', showText: true, texts: ['很差', '较差', '一般', '较好', '很好'] }) } }

function describeForm(_: unknown, act: string): Partial<FormOptions & { title: string, verb: string }> | undefined {
  if (act === 'rate') return {
    title: '评价本次培训', verb: '提交评价', next: '办理记录仅记载您已评价；分数和意见不署名。', overrides: { content: stars, trainer: stars, use: stars },
    initial: { content: 0, trainer: 0, use: 0 },
  }
  if (act !== 'attend') return undefined
  const choices = Object.fromEntries(people.value.map(one => [one.personId, plainText(`${one.name}（${one.unit}）`)]))
  return {
    verb: '登记', next: '登记后无法再报名；到场的学员可考试和评价。', overrides: { presentIds: { kind: 'checkboxes', choices } },
    initial: { presentIds: people.value.filter(one => one.present !== false).map(one => one.personId) },
  }
}
</script>

<template>
  <div>
    <WorkflowPage v-slot="{ thing }" :path="`/api/training-sessions/${id}`" topic="training-sessions" :title="one => one.title"
      :subtitle="() => '培训班'" :state="one => words.TrainingSessionState[one.state]" :overrides="() => choice('trainerId', trainers)"
      :looks="{ enrol: { primary: true }, rate: { primary: true } }"
      :facts="one => [['时间', stretchText(one.startsAt, one.endsAt)], ['地点', one.place], ['讲师', one.trainerName],
        ['方式', words.TrainingManner[one.manner].word], ['报名', `${one.enrolled}人，名额${one.seats}人`]]" :form="describeForm">
      <p class="ways in-row-wide gap-above">
        <RouterLink :to="`/courses/${thing.courseId}`">课程资料</RouterLink>
        <RouterLink v-for="order in roll.data.value?.orders" :key="order.id" :to="`/training-orders/${order.id}`">
          {{ plainText(order.unit) }}点单 {{ order.people }} 人
        </RouterLink>
      </p>
      <SessionExams :session="thing" :own="Boolean(roll.data.value?.own)" />
      <template v-if="thing.state === 'held' && roll.data.value">
        <h3>学员评价</h3>
        <p v-if="!roll.data.value.rated" class="hint">暂无评价。</p>
        <template v-else>
          <p v-for="[key, label] in ratingItems" :key="key" class="mark">
            <span>{{ label }}</span><span class="track"><i :style="{ width: `${roll.data.value.rated[key] * 20}%` }" /></span>
            <b>{{ numberText(roll.data.value.rated[key], 1) }}</b>
          </p>
          <p class="hint">{{ roll.data.value.rated.count }} 人评价，满分 5 分。</p>
          <blockquote v-for="(remark, at) in roll.data.value.remarks" :key="at">{{ plainText(remark) }}</blockquote>
        </template>
      </template>
      <h3>学员</h3>
      <el-table :data="people" size="small" max-height="480" empty-text="本辖区暂无人员报名">
        <TableColumn v-slot="{ row }" :of="people" label="姓名">{{ plainText(row.name) }}</TableColumn>
        <TableColumn v-slot="{ row }" :of="people" label="单位">{{ plainText(row.unit) }}</TableColumn>
        <TableColumn v-slot="{ row }" :of="people" label="出勤">
          <StateTag :word="row.present === null ? '未登记' : row.present ? '到场' : '缺席'" :tone="row.present === null ? 'plain' : row.present ? 'good' : 'bad'" />
        </TableColumn>
      </el-table>
    </WorkflowPage>
  </div>
</template>

<style scoped>
h3 { margin: var(--gap-6) 0 var(--gap-2); }
.mark { display: grid; grid-template-columns: 7em minmax(0, 320px) 3em; align-items: center; gap: var(--gap-3); margin: var(--gap-1) 0; }
.track { background: var(--line); }
.track i { display: block; height: 12px; background: var(--series-1); }
blockquote { margin: var(--gap-2) 0; padding-left: var(--gap-3); border-left: 3px solid var(--line); color: var(--ink-2); }
</style>
