<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { call } from '@/api/client'
import type { RowOf } from '@/api/served'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import ListPage from '@/ui/ListPage.vue'
import { perform } from '@/ui/feedback'
import StandardForm from './StandardForm.vue'

/** 未判定的数据: lists each outlet with the reason why its data is unjudged and a button that fixes the cause. */
type Row = RowOf<'/api/unjudged'>

const session = useSession()
const list = ref<{ reload: () => Promise<void> }>()

const waitingRows = (rows: Row[]) => rows.filter(row => !row.waivedBy)
const waivedRows = (rows: Row[]) => rows.filter(row => row.waivedBy)
const withoutFactor = (rows: Row[]) => waitingRows(rows).filter(row => row.reason === 'noFactor')
const withoutStandard = (rows: Row[]) => waitingRows(rows).filter(row => ['noStandard', 'startsLater', 'noLimit'].includes(row.reason))
const idsOf = (rows: Row[]) => rows.map(row => row.id)
const filePath = (row: Row) => `/sources/${row.enterpriseId}?${row.reason === 'noOutlet' ? 'part=monitors' : `part=outlets&edit=${row.id}`}`

const chosenRows = shallowRef<Row[]>([])
const [isStandardOpen, isWaiverOpen] = [ref(false), ref(false)]
const reload = () => list.value?.reload()

function openStandardForm(rows: Row[]) { [chosenRows.value, isStandardOpen.value] = [rows, true] }
function openWaiver(rows: Row[]) { [chosenRows.value, isWaiverOpen.value] = [rows, true] }
async function registerFactors(rows: Row[]) {
  await perform(() => call('POST', '/api/unjudged/factors', { ids: idsOf(rows) }), '已登记因子，已收到的小时值随即补判')
  await reload()
}
async function cancelWaivers(rows: Row[]) {
  await perform(() => call('POST', '/api/unjudged/resume', { ids: idsOf(rows) }), '已恢复为待处理')
  await reload()
}
</script>

<template>
  <ListPage ref="list" name="unjudged" path="/api/unjudged" opens-at="open" search-for="企业、排放口、因子" :initial="{ enterpriseId: '' }"
    :selectable="session.may('editSources')" :row-path="row => `/sources/${row.enterpriseId}?part=outlets`"
    :empty="{ title: '暂无等待判定的数据', detail: '排放口已上传污染物的小时值，但因缺少因子、标准或限值而无法判定时，在此列出。' }">
    <template #filters="{ filter }">
      <el-tag v-if="filter.enterpriseId" closable @close="filter.enterpriseId = ''">按企业筛选</el-tag>
    </template>
    <template #above>
      <p class="said muted inset">这些数据即使超标也不会下发督办。补齐后，已收到的小时值自动补判；已过督办时效的仅记录判定，不再下发督办单。</p>
      <StandardForm v-model:open="isStandardOpen" :rows="chosenRows" @done="reload" />
      <RequestForm v-model:open="isWaiverOpen" path="/api/unjudged/waive" :title="`${chosenRows.length} 个排放口的这些数据无需判定`" verb="确认无需判定"
        next="数据照常保存，不再提醒；排放口上传其他污染物时将重新列出。可随时恢复。" success="已记为无需判定" :extra-body="{ ids: idsOf(chosenRows) }" @done="reload" />
    </template>
    <template #bulk="{ rows }">
      <el-button v-if="withoutFactor(rows).length" size="small" type="primary" @click="registerFactors(withoutFactor(rows))">
        登记因子（{{ withoutFactor(rows).length }}）
      </el-button>
      <el-button v-if="withoutStandard(rows).length" size="small" type="primary" @click="openStandardForm(withoutStandard(rows))">
        指定标准（{{ withoutStandard(rows).length }}）
      </el-button>
      <el-button v-if="waitingRows(rows).length" size="small" @click="openWaiver(waitingRows(rows))">无需判定（{{ waitingRows(rows).length }}）</el-button>
      <el-button v-if="waivedRows(rows).length" size="small" @click="cancelWaivers(waivedRows(rows))">恢复（{{ waivedRows(rows).length }}）</el-button>
    </template>
    <template v-if="session.may('editSources')" #row-actions="{ row }">
      <button v-if="row.waivedBy" type="button" class="as-link" @click.stop="cancelWaivers([row])">恢复</button>
      <span v-else-if="row.reason === 'waiting'" class="hint">请稍候</span>
      <button v-else-if="row.reason === 'noFactor'" type="button" class="as-link" @click.stop="registerFactors([row])">登记因子</button>
      <RouterLink v-else-if="row.reason === 'noOutlet'" :to="filePath(row)" @click.stop>绑定排放口</RouterLink>
      <RouterLink v-else-if="row.reason === 'noLimit'" :to="filePath(row)" @click.stop>登记限值</RouterLink>
      <button v-else type="button" class="as-link" @click.stop="openStandardForm([row])">指定标准</button>
    </template>
  </ListPage>
</template>
