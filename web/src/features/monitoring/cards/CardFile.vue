<script setup lang="ts">
import { computed, ref } from 'vue'
import { get, pathOf } from '@/api/client'
import { usePage } from '@/frame/usePage'
import RequestForm from '@/ui/RequestForm.vue'
import DetailPage from '@/ui/DetailPage.vue'
import FactList from '@/ui/FactList.vue'
import LoadState from '@/ui/LoadState.vue'
import { actionButtons } from '@/ui/nextActions'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, shortText } from '@/ui/format'
import { ownField, reasonField } from '@/ui/formOptions'
import PercentInput from '../meters/PercentInput.vue'
import { cardStates, colours, percent } from './card'

const page = usePage(() => load.data.value?.card.enterpriseName)
const id = page.param('id')
const load = useLoad(() => get(`/api/cards/${id}`))
useLive('cards', () => void load.reload())

/** The effect of each action, for its dialog. */
const effects: Record<string, string> = {
  approve: '审定后可公布和责令整改。', drop: '请填写不列入的理由，记入办理记录。', orderCorrection: '如逾期未改正，下一季度列为红牌。',
  publish: '公布后任何人可在公开网站上查看单位名称和计算依据。', verify: '认定已改正，从名单上解除。',
}
const acts = computed(() => actionButtons(load.data.value?.next))
const act = ref('')
const verb = computed(() => acts.value.find(one => one.key === act.value)?.word ?? '')
const onlyExceeding = ref(false)
const days = computed(() => (load.data.value?.days ?? []).filter(day => !onlyExceeding.value || day.exceeding))
const timelineEntries = computed(() =>
  (load.data.value?.steps ?? []).map((step, at) => ({ id: String(at), at: step.at, title: step.act, who: step.by, reason: step.reason })),
)

const reasonFields = reasonField('理由或依据', '例如：2026年第9次局长办公会审定')
const correctionFields = [
  ...reasonField('责令内容', '例如：限制生产，检修脱硫设施，确保稳定达标'),
  ownField('due', '整改期限', 'day', { required: false, hint: '默认为规则规定的天数' }),
  ownField('restrict', '生产', 'choice', {
    required: false, choices: { limit: '限制生产', stop: '停产整治' }, example: '可继续生产', hint: '停产、限产至整改期限届满，按用电核查；核查解除时一并解除',
    when: () => !load.data.value?.control,
  }),
  ownField('limitShare', '允许生产负荷', 'number', { hint: '占平时用电的百分比', control: { is: PercentInput }, when: filled => filled.restrict === 'limit' }),
]
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data, data: { control } }">
      <DetailPage :progress="data.progress"
        :title="data.card.enterpriseName" :state="cardStates[data.card.state]" :acts="acts" :time-line="timelineEntries" @act="key => { act = key }"
        :subtitle="`${data.card.period}${data.card.preview ? '（季度未结束，预测算）' : ''} · 超标比例 ${percent(data.card.share)}`"
        :sections="[{ key: 'working', title: '计算过程' }, { key: 'correction', title: '整改' }, { key: 'days', title: '各日均值', count: data.days.length }]"
      >
        <template #head><StateTag v-bind="colours[data.card.colour]" /></template>
        <template #section-working><ol class="working"><li v-for="line in data.working" :key="line">{{ line }}</li></ol></template>
        <template #section-correction>
          <FactList :facts="[
            ['责令内容', data.measure || '暂无责令整改'], ['整改期限', data.card.correctionDue], ['认定改正', data.card.correctedOn],
            ['停限产决定', control?.number, `/control-orders/${control?.id}`],
            ['停限产', control && `${control.say}，${control.liftedAt ? `已于${shortText(control.liftedAt)}解除` : `至${shortText(control.toAt)}`}`],
          ]" />
        </template>
        <template #section-days>
          <el-checkbox v-model="onlyExceeding" label="仅看超标" />
          <el-table :data="days" size="small" max-height="420" empty-text="暂无日均值">
            <TableColumn v-slot="{ row }" :of="days" label="日期" width="120">{{ dayText(row.day) }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="days" label="排放口" min-width="180">{{ row.outlet }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="days" label="因子" width="120">{{ row.factor }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="days" label="结果" width="120">
              <StateTag :word="row.word" :tone="row.exceeding ? 'bad' : row.valid ? 'good' : 'plain'" />
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="days" label="计入" min-width="110">{{ row.exceeding ? '分子和分母' : row.valid ? '分母' : '不计入' }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="days" label="" width="90"><RouterLink :to="`/outlets/${row.outletId}/verdicts`">逐时判定</RouterLink></TableColumn>
          </el-table>
        </template>
      </DetailPage>
      <RequestForm v-if="act" open :path="pathOf(`/api/cards/${id}`, act)" :title="`${verb}：${data.card.enterpriseName}`" :verb="verb" :next="effects[act]"
        :own="act === 'orderCorrection' ? correctionFields : reasonFields" :initial="{ limitShare: 0.5 }" :extra-body="{ version: data.card.version }"
        @update:open="act = ''" @done="load.reload()" />
    </template>
  </LoadState>
</template>

<style scoped>
.working { margin: 0; padding-left: 20px; line-height: 1.9; }
</style>
