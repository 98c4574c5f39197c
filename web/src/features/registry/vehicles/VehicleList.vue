<script setup lang="ts">
import type { RowOf } from '@/api/served'
import { useSession } from '@/frame/session'
import RequestButton from '@/ui/RequestButton.vue'
import ListPage from '@/ui/ListPage.vue'
import StateTag from '@/ui/StateTag.vue'
import type { Column } from '@/ui/list/columns'
import VehicleFile from './VehicleFile.vue'

const session = useSession()
const columns: Column<RowOf<'/api/vehicles'>>[] = [
  { key: 'id', label: '号牌', minWidth: 190 },
  { key: 'plateKind', label: '号牌种类', minWidth: 110, none: '未填写' },
  { key: 'kind', label: '类型', minWidth: 120, none: '未填写' },
  { key: 'fuel', label: '燃料', width: 90, none: '未填写' },
  { key: 'stage', label: '排放阶段', width: 100, none: '未填写' },
  { key: 'owner', label: '所有人', minWidth: 180, none: '未填写' },
  { key: 'divisionName', label: '区划', minWidth: 130 },
  { key: 'registeredOn', label: '登记日期', kind: 'date', none: '未填写' },
  { key: 'checkedOn', label: '最近检验', kind: 'date', none: '无记录' },
  { key: 'passed', label: '结论', width: 100 },
]
</script>

<template>
  <ListPage name="vehicles" path="/api/vehicles" topic="vehicles" :columns="columns" search-for="号牌前几位，如陕H12"
    :lead="({ total }) => `${total} 辆车最近一次检验不合格。点击号牌查看检验记录；输入号牌前几位可查找全部车辆。`"
    :initial="{ every: '' }" :row-title="row => row.id"
    :empty="{ title: '未找到车辆', detail: '机动车和非道路移动机械及其检验结果，可通过表格批量导入。' }">
    <template #filters="{ filter }">
      <el-checkbox :model-value="filter.every === 'true'" label="包含检验合格的车辆" @change="on => { filter.every = on ? 'true' : '' }" />
    </template>
    <template #actions>
      <el-button v-if="session.may('editSources')" @click="$router.push('/sources/import?kind=vehicles')">导入</el-button>
      <RequestButton path="/api/vehicles" word="登记" title="登记移动源" permission="editSources" />
    </template>
    <template #cell-passed="{ row }">
      <StateTag v-if="row.passed !== null" :word="row.passed ? '合格' : '不合格'" :tone="row.passed ? 'good' : 'bad'" /><span v-else class="hint">未检验</span>
    </template>
    <template #drawer="{ row, close }"><VehicleFile :vehicle="row" @changed="close" /></template>
  </ListPage>
</template>
