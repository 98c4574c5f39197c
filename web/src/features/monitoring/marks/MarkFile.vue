<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import OutletVideo from '@/features/registry/cameras/OutletVideo.vue'
import { usePage } from '@/frame/usePage'
import RequestForm from '@/ui/RequestForm.vue'
import DateTimeText from '@/ui/DateTimeText.vue'
import DetailPage from '@/ui/DetailPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { actionButtons } from '@/ui/nextActions'
import StateTag from '@/ui/StateTag.vue'
import { historyOf } from '@/ui/history'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dateText, plainText, shortText, sizeText } from '@/ui/format'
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
  refuse: { title: '不予采纳', verb: '不予采纳', next: '标记不生效或者失效，所涉小时和当日照常判定；企业在退回箱看到理由。', hint: '例如：标记期间烟气流量和炉温表明设施在运行。' },
  withdraw: { title: '撤回标记', verb: '撤回', next: '撤回后所涉时段照常判定，办理记录保留。', hint: '例如：标错了焚烧炉。' },
}
const dialogText = computed(() => currentAct.value && dialogTexts[currentAct.value])

function runAction(key: string) {
  if (key === 'change') return void router.push(`/marks/desk?outlet=${mark.value!.outletId}&day=${dateText(mark.value!.fromAt)}&change=${id}`)
  currentAct.value = key as keyof typeof dialogTexts
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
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
          <el-descriptions :column="2" border size="small">
            <el-descriptions-item label="企业">
              <RouterLink :to="`/sources/${data.mark.enterpriseId}`">{{ plainText(data.mark.enterpriseName) }}</RouterLink>
            </el-descriptions-item>
            <el-descriptions-item label="排放口">
              <RouterLink :to="`/marks/desk?outlet=${data.mark.outletId}&day=${dateText(data.mark.fromAt)}`">{{ plainText(data.mark.outletName) }}</RouterLink>
            </el-descriptions-item>
            <el-descriptions-item label="时段">
              <DateTimeText :value="data.mark.fromAt" /> 至 <DateTimeText :value="data.mark.toAt" />（{{ lengthText(data.mark.minutes) }}）
            </el-descriptions-item>
            <el-descriptions-item label="作用">{{ effectWord(data.mark.effect) }}</el-descriptions-item>
            <el-descriptions-item label="因子">{{ data.mark.factors.length ? data.mark.factors.join('、') : '全部' }}</el-descriptions-item>
            <el-descriptions-item label="标记时限">{{ data.mark.dueAt ? shortText(data.mark.dueAt) : '随督办反馈' }}</el-descriptions-item>
            <el-descriptions-item label="标记人">{{ plainText(data.mark.madeBy) }}，<DateTimeText :value="data.mark.madeAt" /></el-descriptions-item>
            <el-descriptions-item label="审核">
              <template v-if="data.mark.reviewedAt">{{ data.mark.acceptedBy }}，<DateTimeText :value="data.mark.reviewedAt" /></template>
              <template v-else>{{ data.mark.wantsReview ? '待审核' : '不需审核' }}</template>
            </el-descriptions-item>
            <el-descriptions-item label="原因" :span="2">{{ plainText(data.mark.note) || '未写明' }}</el-descriptions-item>
            <el-descriptions-item v-if="data.mark.reviewReason" label="审核理由" :span="2">{{ plainText(data.mark.reviewReason) }}</el-descriptions-item>
            <el-descriptions-item v-if="data.mark.replaces || data.replacedBy || data.mark.orderId" label="关联" :span="2">
              <RouterLink v-if="data.mark.replaces" :to="`/marks/${data.mark.replaces}`">修改前的标记</RouterLink> <RouterLink v-if="data.replacedBy"
                :to="`/marks/${data.replacedBy}`">修改后的标记</RouterLink> <RouterLink v-if="data.mark.orderId" :to="`/orders/${data.mark.orderId}`">督办单</RouterLink>
            </el-descriptions-item>
          </el-descriptions>
          <OutletVideo :outlet="data.mark.outletId" :from="data.mark.fromAt" :until="data.mark.toAt" />
        </template>
        <template #section-doubts>
          <p v-if="!data.mark.doubts.length" class="hint">与前后工况和监测数据核对，没有发现疑点。</p>
          <ul v-else class="rows">
            <li v-for="one in data.mark.doubts" :key="one.code + one.say">
              <StateTag :word="one.code" :tone="one.doubtful ? 'bad' : 'plain'" /> {{ one.say }}
              <span class="hint">{{ one.doubtful ? '须由人员审核' : '仅作提示' }}</span>
            </li>
          </ul>
        </template>
        <template #section-files>
          <p v-if="!data.files.length" class="hint">没有上传证明材料。</p>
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
