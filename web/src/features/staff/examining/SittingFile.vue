<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { call, get } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { usePage } from '@/frame/usePage'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { perform } from '@/ui/feedback'
import { shortText } from '@/ui/format'
import AnsweredQuestion from './AnsweredQuestion.vue'

const id = usePage().param('id')
const page = ref<{ reload: () => Promise<void> }>()
const paper = shallowRef<Schemas['ShowSittingView']>()
const [isMarkOpen, isWithheld] = [ref(false), ref(false)]
const marks = ref<{ place: number, points?: number, comment: string }[]>([])
const questions = computed(() => paper.value?.questions ?? [])

const loadPaper = () => perform(async () => {
  try { paper.value = await get(`/api/sittings/${id}/paper`) }
  catch (thrown) {
    if (asProblem(thrown).status !== 404) throw thrown
    isWithheld.value = true
  }
})

async function openMarking() {
  await loadPaper()
  marks.value = questions.value.flatMap((question, place) => (question.key?.earned === null ? [{ place, comment: '' }] : []))
  isMarkOpen.value = marks.value.length > 0
}
const check = () => Object.fromEntries(marks.value.filter(mark => typeof mark.points !== 'number').map(mark => [`points${mark.place}`, ['请打分。']]))
const save = () =>
  call('POST', `/api/sittings/${id}/mark`, { version: paper.value!.version, marks: marks.value.map(mark => ({ ...mark, points: mark.points! })) })
</script>

<template>
  <div>
    <WorkflowPage ref="page" v-slot="{ thing }" :path="`/api/sittings/${id}`" topic="sittings" :title="one => `${one.name}的答卷`" :subtitle="one => one.examTitle"
      :state="one => words.SittingState[one.state]" :beside="['handIn']"
      :facts="one => [['单位', one.unit], ['得分', one.score === null ? null : `${one.score}分，满分${one.fullScore}分`], ['开始答题', shortText(one.begunAt)],
        ['交卷', one.handedAt && shortText(one.handedAt)]]" @act="openMarking">
      <p class="ways in-row-wide gap-around">
        <RouterLink :to="`/exams/${thing.examId}`">考试</RouterLink>
        <RouterLink v-if="thing.state === 'marking' || paper" :to="`/sittings?examId=${thing.examId}&state=marking`">待阅卷的答卷</RouterLink>
        <el-button v-if="thing.state !== 'writing' && !paper && !isWithheld" link type="primary" @click="loadPaper">查看作答</el-button>
        <span v-if="isWithheld" class="hint">作答内容仅组织考试的单位可查看，正在参加该课程考试的人员除外。</span>
      </p>
      <AnsweredQuestion v-for="(question, place) in questions" :key="place" :question="question" :place="place" />
    </WorkflowPage>
    <ActionDialog v-model="marks" v-model:open="isMarkOpen" title="阅卷" verb="提交评分" next="提交后生成成绩，合格者随即发证；再次修改须填写理由。" wide :save="save" :check="check"
      @done="page?.reload(); loadPaper()">
      <template v-for="mark in marks" :key="mark.place">
        <AnsweredQuestion :question="questions[mark.place]!" :place="mark.place" />
        <FormField v-slot="{ id: field }" :field="`points${mark.place}`" :label="`第${mark.place + 1}题得分`" required>
          <el-input-number :id="field" v-model="mark.points" :min="0" :max="questions[mark.place]!.points" :step="0.5" :controls="false" />
        </FormField>
        <FormField v-slot="{ id: field }" :field="`comment${mark.place}`" label="评语"><el-input :id="field" v-model="mark.comment" maxlength="500" /></FormField>
      </template>
    </ActionDialog>
  </div>
</template>
