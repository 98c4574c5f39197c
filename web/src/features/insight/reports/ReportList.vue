<script setup lang="ts">
import { ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { call } from '@/api/client'
import { useSession } from '@/frame/session'
import DivisionSelect from '@/ui/DivisionSelect.vue'
import ActionDialog from '@/ui/ActionDialog.vue'
import DayRange from '@/ui/DayRange.vue'
import FormField from '@/ui/FormField.vue'
import ListPage from '@/ui/ListPage.vue'
import { showSuccess } from '@/ui/feedback'
import { today } from '@/ui/format'
import { kindWords, type ReportRow } from './report'

const session = useSession()
const router = useRouter()
const isFormOpen = ref(false)
/** A day of the last period that has ended. */
const defaultDay = (kind: ReportRow['kind']) => today(kind === 'monthly' ? -Number(today().slice(8)) : kind === 'weekly' ? -7 : -1)
const model = ref({ kind: 'monthly' as ReportRow['kind'], day: defaultDay('monthly'), division: '' })
watch(() => model.value.kind, (kind, before) => { if (model.value.day === defaultDay(before)) model.value.day = defaultDay(kind) })
let reportId = ''

async function save() {
  reportId = (await call('POST', '/api/reports', { ...model.value, division: model.value.division || null })).id
  showSuccess('已编制草稿')
}
</script>

<template>
  <ListPage name="reports" path="/api/reports" search-for="标题、编号" :initial="{ kind: '', from: '', to: '' }"
    :row-path="row => `/reports/${row.id}`" :looks="{ title: { minWidth: 360 } }"
    :shows="['title', 'state', 'kind', 'number', 'fromDay', 'toDay', 'madeByName', 'madeAt', 'approvedByName', 'sentAt']"
    :empty="{ title: '暂无报告', detail: '选择日预警、周研判或者月通报，系统按实际数据写出草稿，修改、审批后归档并发送。' }">
    <template #filters="{ filter }">
      <el-radio-group v-model="filter.kind" aria-label="类别">
        <el-radio-button value="">全部</el-radio-button>
        <el-radio-button v-for="(word, key) in kindWords" :key="key" :value="key">{{ word }}</el-radio-button>
      </el-radio-group>
      <DayRange v-model:from="filter.from" v-model:to="filter.to" />
    </template>
    <template #actions><el-button v-if="session.may('writeReports')" type="primary" @click="isFormOpen = true">编制报告</el-button></template>
    <template #above>
      <ActionDialog v-model="model" v-model:open="isFormOpen" title="编制报告" verb="编制草稿" next="按这一期的实际数据统计，文字可以修改，图表和数字不能改。" :save="save"
        @done="router.push(`/reports/${reportId}`)">
        <FormField field="kind" label="类别" required>
          <el-radio-group v-model="model.kind" aria-label="类别">
            <el-radio v-for="(word, key) in kindWords" :key="key" :value="key">{{ word }}</el-radio>
          </el-radio-group>
        </FormField>
        <FormField v-slot="{ id }" field="day" label="日期" required hint="已结束的一期中的任意一天。预填的是上一期。">
          <el-date-picker :id="id" v-model="model.day" value-format="YYYY-MM-DD" />
        </FormField>
        <FormField v-slot="{ id }" field="division" label="区域" hint="不选就是本岗位的管辖区域。">
          <DivisionSelect :id="id" v-model="model.division" clearable />
        </FormField>
      </ActionDialog>
    </template>
  </ListPage>
</template>
