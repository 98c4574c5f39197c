<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import { call, get } from '@/api/client'
import { words } from '@/api/words'
import ActionDialog from '@/ui/ActionDialog.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dateText, plainText } from '@/ui/format'
import GaugeBar from './GaugeBar.vue'
import MarkFields from './MarkFields.vue'
import { firstMarks, toSend, unscored, type Marks } from './marks'

const id = String(useRoute().params.id)
const page = ref<{ reload: () => Promise<void> }>()
const { data: sheet, reload } = useLoad(() => get(`/api/model-units/${id}/sheet`))
useLive('model-units', () => void reload())
const lines = computed(() => sheet.value?.lines ?? [])

const marks = ref<Marks>({})
const isScoreOpen = ref(false)
let version = 0
async function openScoring(seenVersion: number) {
  await reload()
  ;[version, marks.value, isScoreOpen.value] = [seenVersion, firstMarks(lines.value), true]
}
const save = () => call('POST', `/api/model-units/${id}/score`, { version, marks: toSend(marks.value) })
const onScored = () => Promise.all([reload(), page.value?.reload()])
</script>

<template>
  <WorkflowPage ref="page" v-slot="{ thing }" :path="`/api/model-units/${id}`" topic="model-units" :title="review => review.organisationName"
    :subtitle="() => '执法机构规范化建设示范单位申报'" :state="review => words.ModelUnitState[review.state]"
    :looks="{ accept: { confirm: '认定后自今日起计为示范单位。' }, takeBack: { confirm: '撤回后须重新申报。' }, withdraw: { danger: true } }"
    :facts="review => [
      ['自评', `${review.ownPoints} 分`], ['评审', review.points === null ? '未评审' : `${review.points} 分（${review.reviewerName}）`],
      ['认定分数线', `${review.passPoints} 分`], ['申报日期', dateText(review.appliedAt)], ['认定日期', review.acceptedOn], ['撤销日期', review.withdrawnOn],
    ]" @act="(_, file) => openScoring(file.version)">
    <h3 class="subheading">建设情况</h3>
    <p class="written">{{ plainText(thing.statement) }}</p>
    <template v-if="sheet">
      <h3 class="subheading">评分表 <RouterLink class="beside-heading" :to="`/rules/${sheet.digest}`">{{ sheet.source }}</RouterLink></h3>
      <el-table :data="lines" size="small">
        <TableColumn v-slot="{ row }" :of="lines" label="项目" min-width="260">
          <b>{{ row.item.group }} · {{ row.item.name }}</b>{{ row.item.key ? '（关键项）' : '' }} <span class="hint">{{ row.item.how }}</span>
          <p v-if="row.ownNote && row.ownNote !== row.reading?.words">自评：{{ plainText(row.ownNote) }}</p>
          <p v-if="row.note && row.note !== row.seen">评审：{{ plainText(row.note) }}</p>
        </TableColumn>
        <TableColumn v-slot="{ row }" :of="lines" label="今天的数据" min-width="210">
          <GaugeBar :line="row" />
          <p v-if="row.seen && row.seen !== row.reading?.words" class="hint">评审时：{{ row.seen }}</p>
        </TableColumn>
        <TableColumn v-slot="{ row }" :of="lines" label="分值" width="56" align="right">{{ row.item.worth }}</TableColumn>
        <TableColumn v-slot="{ row }" :of="lines" label="自评" width="56" align="right">{{ row.own }}</TableColumn>
        <TableColumn v-slot="{ row }" :of="lines" label="评审" width="56" align="right">
          <b :class="{ caution: row.points !== null && row.points < row.item.worth }">{{ row.points ?? '未评' }}</b>
        </TableColumn>
      </el-table>
    </template>
  </WorkflowPage>
  <ActionDialog v-if="sheet" v-model="marks" v-model:open="isScoreOpen" wide :title="`评审：${sheet.organisationName}`" verb="提交评审" next="交局领导认定。" :save="save"
    :check="now => unscored(lines, now)" @done="onScored">
    <MarkFields v-model="marks" :lines="lines" :pass-points="sheet.passPoints" note-word="扣分或高于建议分的理由" />
  </ActionDialog>
</template>
