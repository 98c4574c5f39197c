<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import OutletVideo from '@/features/registry/cameras/OutletVideo.vue'
import { usePage } from '@/frame/usePage'
import RequestForm from '@/ui/RequestForm.vue'
import DetailPage from '@/ui/DetailPage.vue'
import FactList from '@/ui/FactList.vue'
import LoadState from '@/ui/LoadState.vue'
import { actionButtons } from '@/ui/nextActions'
import StateTag from '@/ui/StateTag.vue'
import { historyOf } from '@/ui/history'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dateText, plainText, shortText, sizeText, stretchText } from '@/ui/format'
import { reasonField } from '@/ui/formOptions'
import { effectWord, lengthText, levelWords, markStates } from './mark'

/** One mark: its content, the doubts about it, and its outcome. */
const router = useRouter()
const page = usePage(() => (load.data.value ? `标记 ${load.data.value.mark.name}` : undefined))
const id = page.param('id')
const load = useLoad(() => get(`/api/marks/${id}`))
useLive('marks', () => void load.reload())

const currentAct = ref<keyof typeof dialogTexts>()
const mark = computed(() => load.data.value?.mark)
const acts = computed(() => actionButtons(mark.value?.next, { refuse: { danger: true } }))
const dialogTexts = {
  accept: { title: '采纳标记', verb: '采纳', next: '标记生效，所涉小时和当日重新判定，原判定保留备查。', hint: '例如：校准记录与时段一致。' },
  refuse: { title: '不予采纳', verb: '不予采纳', next: '标记不生效或失效，所涉小时和当日照常判定；企业在退回箱查看理由。', hint: '例如：标记期间烟气流量和炉温表明设施在运行。' },
  withdraw: { title: '撤回标记', verb: '撤回', next: '撤回后所涉时段照常判定，办理记录保留。', hint: '例如：焚烧炉选择有误。' },
}
const dialogText = computed(() => currentAct.value && dialogTexts[currentAct.value])

function runAction(key: string) {
  if (key === 'change') return void router.push(`/marks/desk?outlet=${mark.value!.outletId}&day=${dateText(mark.value!.fromAt)}&change=${id}`)
  currentAct.value = key as keyof typeof dialogTexts
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data, data: { mark: one } }">
      <DetailPage :title="`${data.mark.name}（${levelWords[data.mark.level]}标记）`"
        :subtitle="`${plainText(data.mark.enterpriseName)} · ${plainText(data.mark.outletName)}`" :state="markStates[data.mark.state]" :acts="acts"
        :progress="data.progress" :time-line="historyOf(data.steps)"
        :sections="[
          { key: 'facts', title: '标记' },
          { key: 'doubts', title: '疑点', count: data.mark.doubts.length },
          { key: 'files', title: '证明材料', count: data.files.length }
        ]"
        @act="runAction">
        <template #head>
          <StateTag v-if="data.mark.late" word="逾期标记" tone="near" />
          <StateTag v-if="data.mark.wantsReview && data.mark.state === 'standing'" word="与数据不符" tone="bad" />
        </template>
        <template #section-facts>
          <FactList :facts="[
            ['企业', one.enterpriseName, `/sources/${one.enterpriseId}`],
            ['排放口', one.outletName, `/marks/desk?outlet=${one.outletId}&day=${dateText(one.fromAt)}`],
            ['时段', `${stretchText(one.fromAt, one.toAt)}（${lengthText(one.minutes)}）`], ['作用', effectWord(one.effect)],
            ['因子', one.factors.join('、') || '全部'], ['标记时限', one.dueAt ? shortText(one.dueAt) : '随督办反馈'],
            ['标记人', `${one.madeBy}，${shortText(one.madeAt)}`],
            ['审核', one.reviewedAt ? `${one.acceptedBy ?? ''} ${shortText(one.reviewedAt)}` : one.wantsReview ? '待审核' : '无需审核'],
            ['原因', one.note || '未填写'], ['审核理由', one.reviewReason], ['督办单', one.orderId && '查看', `/orders/${one.orderId}`],
            ['修改前的标记', one.replaces && '查看', `/marks/${one.replaces}`], ['修改后的标记', data.replacedBy && '查看', `/marks/${data.replacedBy}`],
          ]" />
          <OutletVideo :outlet="data.mark.outletId" :from="data.mark.fromAt" :until="data.mark.toAt" />
        </template>
        <template #section-doubts>
          <p v-if="!data.mark.doubts.length" class="hint">与前后工况和监测数据核对，未发现疑点。</p>
          <ul v-else class="rows">
            <li v-for="doubt in one.doubts" :key="doubt.code + doubt.say">
              <StateTag :word="doubt.code" :tone="doubt.doubtful ? 'bad' : 'plain'" /> {{ doubt.say }}
              <span class="hint">{{ doubt.doubtful ? '须由人员审核' : '仅作提示' }}</span>
            </li>
          </ul>
        </template>
        <template #section-files>
          <p v-if="!data.files.length" class="hint">未上传证明材料。</p>
          <ul v-else class="rows">
            <li v-for="file in data.files" :key="file.id">
              <a :href="`/api/files/${file.id}`" target="_blank">{{ plainText(file.name) }}</a> <span class="hint">{{ sizeText(file.size) }}</span>
            </li>
          </ul>
        </template>
      </DetailPage>
      <RequestForm v-if="dialogText" open :path="`/api/marks/${id}/${currentAct}`" :title="dialogText.title" :verb="dialogText.verb" :next="dialogText.next"
        :success="`已${dialogText.verb}`" :own="reasonField('理由', dialogText.hint)" :extra-body="{ version: data.mark.version }"
        @update:open="currentAct = undefined" @done="load.reload()" />
    </template>
  </LoadState>
</template>

<style scoped>
.rows { list-style: none; margin: 0; padding: 0; display: flex; flex-direction: column; gap: var(--gap-2); }
</style>
