<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import ActionButtons from '@/ui/ActionButtons.vue'
import RequestForm from '@/ui/RequestForm.vue'
import FileLinks from '@/ui/FileLinks.vue'
import ListPage from '@/ui/ListPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { actionButtons } from '@/ui/nextActions'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { shortText } from '@/ui/format'
import { reasonField } from '@/ui/formOptions'
import QualityForm from './QualityForm.vue'
import { results, stateTabs, states, type QualityRow } from './quality'

/** 质控记录: calibrations and verifications, and the out-of-control periods that result from them. */
const session = useSession()
const list = ref<{ reload: () => Promise<void> }>()
const isFormOpen = ref(false)
const isReviewOpen = ref(false)
const review = ref({ id: '', accept: true, version: 0 })
const outlet = ref('')
const controlLoad = useLoad(async () => (outlet.value ? get(`/api/quality-checks/outlets/${outlet.value}`) : undefined), false)

function loadControl(row: QualityRow) {
  if (outlet.value !== row.outletId) { outlet.value = row.outletId; void controlLoad.reload() }
  return ''
}
function openReview(row: QualityRow, accept: boolean) {
  review.value = { id: row.id, accept, version: row.version }
  isReviewOpen.value = true
}
async function reloadAll() { await Promise.all([list.value?.reload(), controlLoad.reload()]) }
</script>

<template>
  <ListPage ref="list" name="quality-checks" path="/api/quality-checks" opens-at="all" :states="stateTabs" search-for="企业、排放口、因子、操作人员"
    :row-title="row => `${row.outletName} ${row.factorName}${row.kindWord}`" :initial="{ kind: '' }"
    :shows="['enterpriseName', 'outletName', 'factorName', 'kindWord', 'madeOn', 'result', 'nextDue', 'say', 'state', 'worker']"
    :empty="{ title: '暂无质控记录', detail: '登记校准、校验（废水为标样核查、比对）的结果；不合格或逾期未做时，自动形成失控时段。' }">
    <template #above><p class="hint note inset">废气按HJ 75、废水按HJ 355和HJ 356：不合格自该时刻（废水自上次合格）起、逾期未做自到期起，至下次合格为失控时段，数据无效，排放量按失控替代。企业登记的记录须经审核采纳。</p></template>
    <template #filters="{ filter }">
      <el-select v-model="filter.kind" clearable placeholder="全部类型" aria-label="类型">
        <el-option value="calibration" label="校准、标样核查" />
        <el-option value="verification" label="校验、比对" />
      </el-select>
    </template>
    <template #actions>
      <el-button v-if="session.may('manageMonitors') || session.may('markData')" type="primary" @click="isFormOpen = true">登记记录</el-button>
    </template>
    <template #drawer="{ row }">
      <div class="card in-column-close">
        <p class="tags">
          <StateTag v-bind="results[row.result]" /> <StateTag v-bind="states[row.state]" /> <span class="hint">
            {{ shortText(row.madeOn) }}，{{ row.worker }}；{{ row.madeBy }}登记{{ loadControl(row) }}
          </span> <RouterLink :to="`/quality-checks/${row.id}`">办理记录</RouterLink>
        </p>
        <p>{{ row.say }}</p>
        <ul>
          <li v-if="row.zeroDrift !== null && row.zeroDrift !== undefined">零点漂移 {{ row.zeroDrift }}%</li>
          <li v-if="row.spanDrift !== null && row.spanDrift !== undefined">量程漂移 {{ row.spanDrift }}%</li>
          <li v-if="row.relativeError !== null && row.relativeError !== undefined">相对误差 {{ row.relativeError }}%</li>
          <li v-if="row.note">备注：{{ row.note }}</li>
          <li v-if="row.fileIds.length">
            附件：<FileLinks :ids="row.fileIds" />
          </li>
          <li v-if="row.reviewedBy">{{ row.reviewedBy }}审核：{{ row.reviewReason }}</li>
        </ul>
        <ActionButtons :acts="actionButtons(row.next, { accept: { primary: true } })" @act="key => openReview(row, key === 'accept')" />
        <h3 class="muted gap-above">该排放口的失控时段</h3>
        <LoadState :load="controlLoad">
          <template #default="{ data }">
            <p v-if="!data || data.periods.length === 0" class="hint">按有效的质控记录，无失控时段。</p>
            <ul v-else>
              <li v-for="one in data.periods" :key="one.from + one.factor">
                {{ one.factorName }}：{{ shortText(one.from) }} 至 {{ one.to ? shortText(one.to) : '今（尚未合格）' }}。{{ one.because }}
              </li>
            </ul>
            <p v-if="data" class="hint">依据{{ data.document }}（{{ data.trust }}）。</p>
          </template>
        </LoadState>
      </div>
    </template>
  </ListPage>
  <QualityForm v-model:open="isFormOpen" :own="!session.may('manageMonitors')" @done="reloadAll" />
  <RequestForm v-model:open="isReviewOpen" :path="`/api/quality-checks/${review.id}/${review.accept ? 'accept' : 'refuse'}`"
    :title="review.accept ? '采纳质控记录' : '不予采纳质控记录'" :verb="review.accept ? '采纳' : '不予采纳'" next="失控时段随之改变，受影响的小时重新判定。"
    :own="reasonField('理由', '核对的材料及依据')" :extra-body="{ version: review.version }" @done="reloadAll" />
</template>

<style scoped>
.card p, .card ul { margin: 0; }
.card ul { padding-left: 18px; }
</style>
