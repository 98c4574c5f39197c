<script setup lang="ts">
import { ref } from 'vue'
import { useSession } from '@/frame/session'
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
import { plainText } from '@/ui/format'
import DayHistory from './DayHistory.vue'
import LedgerForm from './LedgerForm.vue'
import OutletInlet from './OutletInlet.vue'
import { mediumTabs, type LedgerRow } from './ledger'

/** 生产台账: the production inputs by outlet and day, with the result of each balance. */
const session = useSession()
const list = ref<{ reload: () => Promise<void> }>()
const empty = {
  title: '暂无台账。不燃煤、不处理污水的单位无需填报',
  detail: '燃煤单位每日填报燃煤量、全硫分和脱硫效率，污水处理单位填报进水量和进水化学需氧量。系统据此核对自动监测的排放量，每次更正均有记录。',
}
const isFormOpen = ref(false)
const row = ref<LedgerRow>()
function openForm(editedRow?: LedgerRow) {
  row.value = editedRow
  isFormOpen.value = true
}
</script>

<template>
  <ListPage ref="list" name="ledgers" path="/api/ledgers" :states="mediumTabs" search-for="企业、排放口、填报人"
    :initial="{ from: '', to: '', outletId: '' }" :row-title="one => `${one.outletName} ${one.day}`"
    :empty="empty">
    <template #filters="{ filter }"><DayRange v-model:from="filter.from" v-model:to="filter.to" /></template>
    <template v-if="session.may('markData')" #actions>
      <el-button @click="$router.push('/ledgers/import')">导入</el-button>
      <el-button type="primary" @click="openForm()">填报台账</el-button>
    </template>
    <template #drawer="{ row: one, close }">
      <div class="card in-column-close">
        <p class="hint">{{ plainText(one.enterpriseName) }}</p>
        <DayHistory :key="one.id" :outlet="one.outletId" :day="one.day" />
        <OutletInlet v-if="one.medium === 'water'" :key="one.outletId" :outlet="one.outletId" @done="list?.reload()" />
        <div v-if="session.may('markData')"><el-button @click="close(); openForm(one)">更正</el-button></div>
      </div>
    </template>
  </ListPage>
  <LedgerForm v-model:open="isFormOpen" :row="row" @done="list?.reload()" />
</template>
