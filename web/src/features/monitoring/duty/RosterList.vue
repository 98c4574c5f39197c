<script setup lang="ts">
import { ref } from 'vue'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText, today } from '@/ui/format'
import { choicesFrom } from '@/ui/formOptions'
import MakeRoster from './MakeRoster.vue'
import type { Shift } from './duty'
import { readPeople } from './people'

const session = useSession()
const list = ref<{ reload: () => Promise<void> }>()
const editedShift = ref<Shift>()
const people = useLoad(async () => choicesFrom(await readPeople()))
</script>

<template>
  <ListPage ref="list" name="duty-shifts" path="/api/duty/shifts" search-for="单位、班次"
    :shows="['organisationName', 'state', 'name', 'fromAt', 'toAt', 'names']"
    :adds="{ after: 'names', column: { key: 'editedBy', label: '排班人', width: 100, hidden: true } }"
    :states="[{ key: 'now', word: '在班' }, { key: 'coming', word: '未到' }, { key: 'past', word: '已过' }]" :initial="{ from: today(), to: '' }"
    :row-class="row => row.mine ? 'mine' : ''" :empty="{ title: '尚未排班', detail: '选择单位、日期、班次和轮换的人员，一次排出一段时间的24小时值班；此后可逐班换人。' }">
    <template #filters="{ filter }"><DayRange v-model:from="filter.from" v-model:to="filter.to" /></template>
    <template #actions="{ reload }"><MakeRoster :people="people.data.value ?? {}" @done="reload" /></template>
    <template v-if="session.may('keepRoster')" #row-actions="{ row }">
      <el-button v-if="row.state !== 'past'" size="small" @click="editedShift = row">换班</el-button>
    </template>
    <template #above>
      <RequestForm v-if="editedShift" open method="PUT" :path="`/api/duty/shifts/${editedShift.id}`" verb="换班" success="已换班"
        :title="`换班：${plainText(editedShift.organisationName)} ${editedShift.name}`" :initial="{ personIds: editedShift.people.map(one => one.personId) }"
        :overrides="{ personIds: { choices: people.data.value ?? {} } }" :extra-body="{ version: editedShift.version }" @update:open="editedShift = undefined"
        @done="list?.reload()" />
    </template>
  </ListPage>
</template>

<style scoped>
:deep(.mine) { font-weight: 600; }
</style>
