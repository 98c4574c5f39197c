<script setup lang="ts">
import { ref } from 'vue'
import type { RowOf } from '@/api/served'
import { useSession } from '@/frame/session'
import RequestButton from '@/ui/RequestButton.vue'
import ListPage from '@/ui/ListPage.vue'
import { byReader } from '@/ui/list/byReader'
import { dayText, plainText, today } from '@/ui/format'

const session = useSession()
/** The latest year that has ended. */
const lastYear = () => Number(today().slice(0, 4)) - 1
const purpose = byReader(
  '初评按处罚、超标和督办记录为重点排污单位计分；企业可提出异议，期满后公布。',
  '生态环境部门每年按处罚、超标和督办记录计分。如有异议，请在截止日前提出；无异议的无需办理。',
)
// The time for objections begins only once the firm has been told.
const objectionText = (row: RowOf<'/api/credit-ratings'>) => (row.withoutAccount && !row.toldOn ? row.objectionEnd : dayText(row.objectUntil))
const firmsToNotify = ref<string[]>([])
const addFirmsToNotify = (answer: unknown) => firmsToNotify.value.push(...(answer as { withoutAccount: string[] }).withoutAccount)
</script>

<template>
  <ListPage name="credit" path="/api/credit-ratings" opens-at="all" search-for="企业、异议、答复"
    :lead="({ counts, say }) => say('暂无待办的评价', [counts.told, '项初评尚未公布'], [counts.disputed, '项异议待复核'], [counts.reviewed, '项已复核待公布'],
      [counts.repairing, '项申请修复']) + '。初评在异议期满后方可公布。'"
    :row-path="row => `/credit/${row.id}`" :shows="['enterpriseName', 'year', 'level', 'points', 'state', 'notice', 'objectUntil', 'publishedOn']"
    :looks="{ year: { text: row => `${row.year}年度` }, notice: { hidden: session.isFirm, none: '无需' }, objectUntil: { text: objectionText } }"
    :empty="{ title: '暂无信用评价', detail: purpose }">
    <template #actions="{ reload }">
      <RequestButton path="/api/credit-ratings" word="开展初评" permission="editSources" next="有账号的企业随即收到结果，异议期自今日起算；无账号的企业自书面告知之日起算。"
        :initial="() => ({ year: lastYear() })" @done="answer => { addFirmsToNotify(answer); reload() }" />
    </template>
    <template #above>
      <p v-if="firmsToNotify.length" class="note inset"
        role="status">以下 {{ firmsToNotify.length }} 家企业无账号，请书面告知初评结果和异议期限，再在下表勾选，登记书面告知：{{ firmsToNotify.map(plainText).join('、') }}</p>
    </template>
  </ListPage>
</template>
