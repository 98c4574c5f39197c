<script setup lang="ts">
import { ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import type { Answer } from '@/api/served'
import { words } from '@/api/words'
import { useDivisions } from '@/frame/divisions'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import { tabsOf, type StateTab } from '@/ui/list/columns'
import ListPage from '@/ui/ListPage.vue'
import { useKinds } from '../library/choices'
import ChoiceSelect from '../library/ChoiceSelect.vue'
import { useHolders } from './choices'

const states: StateTab[] = [
  ...tabsOf(words.EquipmentState),
  { key: 'serviceable', word: '在库或借出', across: true },
  { key: 'overdue', word: '逾期未还', across: true },
  { key: 'lapsing', word: '检定即将到期', across: true },
  { key: 'lapsed', word: '检定过期或未检定', across: true },
]
const [session, route, router, divisions, kinds, holders] = [useSession(), useRoute(), useRouter(), useDivisions(), useKinds(), useHolders()]
const isRegisterOpen = ref(false)
const openLabels = (query: typeof route.query) => router.push({ path: '/equipment/labels', query })
const openDevice = (createdDevice: unknown) => router.push(`/equipment/${(createdDevice as Answer<'/api/equipment', 'post'>).id}`)
</script>

<template>
  <ListPage name="equipment" path="/api/equipment" opens-at="all" :states="states" search-for="编号、种类、型号、借用人" :row-path="row => `/equipment/${row.id}`"
    sort="deadline" :selectable="session.may('keepEquipment')" :empty="{ title: '尚未登记装备', detail: '导入现有的资产清单，或逐件登记；打印标签后即可扫码借还和查看档案。' }">
    <template #filters="{ filter }">
      <ChoiceSelect v-model="filter.organisationId" label="所属单位" :choices="holders" />
      <ChoiceSelect v-model="filter.kind" label="种类" :choices="kinds" />
    </template>
    <template v-if="session.may('keepEquipment')" #actions>
      <el-button type="primary" @click="isRegisterOpen = true">登记装备</el-button>
      <el-button @click="router.push('/equipment/import')">导入</el-button>
      <el-button @click="openLabels({ ...route.query, division: divisions.scope.division ?? '' })">打印标签</el-button>
      <RequestForm v-model:open="isRegisterOpen" path="/api/equipment" title="登记装备" verb="登记" @done="openDevice"
        :overrides="{ kindCode: { kind: 'choice', choices: kinds }, organisationId: { kind: 'choice', choices: holders } }" />
    </template>
    <template #bulk="{ rows }"><el-button @click="openLabels({ ids: rows.map(row => row.id).join() })">打印所选的标签</el-button></template>
  </ListPage>
</template>
