<script setup lang="ts">
import { computed, ref } from 'vue'
import { asked, isFinding } from '@/ui/answers'
import { saidText } from '@/ui/findings'
import { shortText } from '@/ui/format'
import type { Notebook } from '../notebook/notebook'
import { listed } from '../notebook/notes'
import { withoutCard } from '../notebook/sheet'
import { notebooks } from '../sending/held'
import { sketchItem, sketchTitle } from '../sketch/shapes'
import CallEntry from '../site/CallEntry.vue'
import Icon from '../ui/Icon.vue'
import { useBusy } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import { useLacks } from './useLacks'

/** 目录: lists every step of the visit with its status; the bottom button leads to the next step. */
const { book } = defineProps<{ book: Notebook }>()
const visitPath = `/visits/${book.id}`
const { busy, run } = useBusy()
const lacks = useLacks(book)
const countLacks = (page: string) => lacks.value.filter(one => one.page === page || one.page.startsWith(`${page}/`)).length
const questions = computed(() => book.form ? asked(book.form, book.visit.content.answers) : [])
const standing = computed(() => notebooks.value.find(row => row.id === book.id)?.standing)
const steps = computed(() => {
  const c = book.visit.content
  const evidence = { page: 'evidence', title: '照片、录像、录音和书证', text: `${listed(book.visit).length} 份` }
  return !book.writes ? [evidence] : [
    { page: 'door', title: '亮证和告知', text: c.rightsReadAt ? shortText(c.rightsReadAt) : '' },
    evidence,
    { page: 'sketch', title: sketchTitle, text: listed(book.visit).some(one => one.itemId === sketchItem) ? '已存入笔录' : '按需绘制' },
    { page: 'extras', title: '测量、采样、当场改正', text: `${c.measurements.length + (c.samples?.length ?? 0) + (c.putRight?.length ?? 0)} 项` },
    ...c.interviews.map((talk, at) => ({ page: `talks/${at}`, title: `询问${talk.person}`, text: `${talk.rows.length} 问` })),
    { page: `talks/${c.interviews.length}`, title: c.interviews.length > 0 ? '增加被询问人' : '询问', text: '按需办理' },
    { page: 'facts', title: '现场情况和结论', text: '根据答题生成，可修改' },
  ]
})
const reason = ref('')
const giveUp = () => run(() => book.add(() => ({ closed: true, abandoned: reason.value.trim() })))
const nextPage = computed(() => lacks.value[0]?.page ?? (book.visit.sheet ? 'sign' : 'read'))
</script>

<template>
  <Screen :title="book.setting.job.target" back="/" white>
    <template v-if="!book.setting.found" #aside><RouterLink :to="`/tasks/${book.setting.job.id}`" class="plain">检查要点</RouterLink></template>
    <div class="pad">
      <p class="hint">{{ standing?.record ?? (book.writes ? `编号${book.setting.found ? '批准' : '联网'}后给` : `协助${book.colleague.name}`) }}，{{
        shortText(book.visit.startedAt) }} 到场</p>
      <p v-if="standing?.obstacle" class="note">{{ standing.obstacle }}可继续记录，上传后由负责人处理。</p>
      <p v-for="one in withoutCard(book)" :key="one.personId" class="note bad">{{ one.name }}今日无有效执法证，该笔录不能入卷。请联系派发人更换人员。</p>
    </div>
    <div class="rows">
      <RouterLink v-for="step in steps" :key="step.page" :to="`${visitPath}/${step.page}`" class="row">
        <b class="grow">{{ step.title }}</b>
        <b v-if="countLacks(step.page)" class="near">差 {{ countLacks(step.page) }} 处</b><span v-else class="hint">{{ step.text }}</span>
        <Icon name="next" :size="18" />
      </RouterLink>
      <CallEntry v-if="!book.setting.found || standing?.record" :task-id="book.setting.job.id" />
      <RouterLink v-if="!book.writes" to="/scan" class="row"><b class="grow">扫同事的码：到场、并入记录、签字</b><Icon name="scan" /></RouterLink>
      <template v-for="({ question, answer }, at) in questions" :key="question.id">
        <h3 v-if="question.group !== questions[at - 1]?.question.group">{{ question.group }}</h3>
        <RouterLink :to="`${visitPath}/groups/${question.id}`" class="row">
          <span class="grow">{{ at + 1 }}．{{ question.question }}</span>
          <b v-if="countLacks(`groups/${question.id}`)" class="near">{{ answer?.answer ? '未填完' : '必答' }}</b>
          <b v-else-if="answer?.answer" class="answer" :class="isFinding({ question, answer }) ? 'bad' : 'good'">
            {{ saidText({ question, answer }) }}
          </b>
        </RouterLink>
      </template>
    </div>
    <details v-if="book.writes" class="pad">
      <summary class="plain">误操作或本次无法检查</summary>
      <label class="field">作废理由。已记录的内容仍将上传至服务器留存，{{ book.setting.found ? '所见仍作为线索' : '任务等待重新到场' }}<textarea v-model="reason" rows="2" /></label>
      <button type="button" class="button" :disabled="busy || !reason.trim()" @click="giveUp">作废本次记录</button>
    </details>
    <template #actions>
      <RouterLink v-if="book.writes" :to="`${visitPath}/${nextPage}`" class="button filled">
        {{ lacks.length ? `继续填写，还差 ${lacks.length} 处` : nextPage === 'sign' ? '去签字' : '读全文，签字' }}<Icon name="onward" />
      </RouterLink>
      <button v-else type="button" class="button" :disabled="busy" @click="run(() => book.add(() => ({ closed: true })))">结束我的记录</button>
    </template>
  </Screen>
</template>

<style scoped>
h3 { padding: 10px 16px; background: var(--page); font-size: 16px; }
details .button { width: 100%; margin-top: 10px; }
.answer { max-width: 6em; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
</style>
