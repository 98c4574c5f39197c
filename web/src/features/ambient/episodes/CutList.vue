<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { useRouter } from 'vue-router'
import { call } from '@/api/client'
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import RequestButton from '@/ui/RequestButton.vue'
import RequestForm from '@/ui/RequestForm.vue'
import ListPage from '@/ui/ListPage.vue'
import { perform, confirmAction } from '@/ui/feedback'
import { masses } from './cuts'
import CutTotals from './CutTotals.vue'

type Cut = RowOf<'/api/emission-cuts'>

/** 应急减排清单: what each enterprise does at each level. */
const [session, router] = [useSession(), useRouter()]
// The export has the long headings of the import.
const levels = (['yellow', 'orange', 'red'] as const).map(key => [key, words.ControlLevel[key].word] as const)
const looks = Object.fromEntries([...levels, ...masses].map(([key, label]) => [key, { label }] as const))

const editedCut = shallowRef<Cut>()
const isFormOpen = ref(false)
function edit(row: Cut) { [editedCut.value, isFormOpen.value] = [row, true] }
async function remove(row: Cut) {
  if (await confirmAction(`${row.enterpriseName}此后不再随预警停限产；已下达的指令不变。`, '移出清单'))
    await perform(() => call('DELETE', `/api/emission-cuts/${row.id}`), '已移出')
}
</script>

<template>
  <ListPage name="emission-cuts" path="/api/emission-cuts" search-for="企业名称" :row-path="row => `/sources/${row.id}`" :looks="looks"
    :empty="{ title: '清单暂无内容', detail: '载明每家企业在黄色、橙色、红色预警时的停产或限产要求，启动预警时据此下达指令。' }">
    <template #actions="{ reload }">
      <el-button v-if="session.may('writeReports')" @click="router.push('/emission-cuts/import')">导入</el-button>
      <RequestButton path="/api/emission-cuts" word="列入企业" permission="writeReports" @done="reload" />
    </template>
    <template #above="{ filter }"><CutTotals class="above" :division="filter.division" :q="filter.q" /></template>
    <template v-if="session.may('writeReports')" #row-actions="{ row }">
      <el-button link type="primary" @click="edit(row)">修改</el-button>
      <el-button link type="primary" @click="remove(row)">移出</el-button>
    </template>
    <template #foot><p class="hint">“限产30%”指压减30%。各污染物一栏为正常生产时的日排放量（千克）；减排量按该值乘以压减比例估算。</p></template>
  </ListPage>
  <RequestForm v-if="editedCut" v-model:open="isFormOpen" path="/api/emission-cuts" :title="editedCut.enterpriseName" verb="保存"
    :overrides="{ enterpriseId: null }"
    :initial="{
      yellow: editedCut.yellow, orange: editedCut.orange, red: editedCut.red, ...editedCut.daily,
      yellowWording: editedCut.yellowWording, orangeWording: editedCut.orangeWording, redWording: editedCut.redWording,
    }" :extra-body="{ enterpriseId: editedCut.id, version: editedCut.version }" />
</template>

<style scoped>
.above { padding: 0 var(--gap-3); }
</style>
