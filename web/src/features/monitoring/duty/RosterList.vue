<script setup lang="ts">
import { ref } from 'vue'
import { call } from '@/api/client'
import { useSession } from '@/frame/session'
import ActionDialog from '@/ui/ActionDialog.vue'
import DayRange from '@/ui/DayRange.vue'
import FormDrawer from '@/ui/FormDrawer.vue'
import FormField from '@/ui/FormField.vue'
import ListPage from '@/ui/ListPage.vue'
import { showSuccess } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { plainText, today } from '@/ui/format'
import MakeRoster from './MakeRoster.vue'
import type { Shift } from './duty'
import { readPeople } from './people'

const session = useSession()
const list = ref<{ reload: () => Promise<void> }>()
const isRosterOpen = ref(false)
const editedShift = ref<Shift>()
const open = ref(false)
const model = ref({ personIds: [] as string[], reason: '' })
const people = useLoad(readPeople)

function editShift(shift: Shift) {
  editedShift.value = shift
  model.value = { personIds: shift.people.map(one => one.personId), reason: '' }
  open.value = true
}
async function save() {
  await call('PUT', `/api/duty/shifts/${editedShift.value!.id}`, { version: editedShift.value!.version, ...model.value })
  showSuccess('已换班')
}
</script>

<template>
  <ListPage ref="list" name="duty-shifts" path="/api/duty/shifts" search-for="单位、班次"
    :shows="['organisationName', 'state', 'name', 'fromAt', 'toAt', 'names']"
    :adds="{ after: 'names', column: { key: 'editedBy', label: '排班人', width: 100, hidden: true } }"
    :states="[{ key: 'now', word: '在班' }, { key: 'coming', word: '未到' }, { key: 'past', word: '已过' }]" :initial="{ from: today(), to: '' }"
    :row-class="row => row.mine ? 'mine' : ''" :empty="{ title: '尚未排班', detail: '选单位、日期、班次和轮换的人员，一次排出一段时间的24小时值班；之后可以逐班换人。' }">
    <template #filters="{ filter }"><DayRange v-model:from="filter.from" v-model:to="filter.to" /></template>
    <template #actions><el-button v-if="session.may('keepRoster')" type="primary" @click="isRosterOpen = true">排班</el-button></template>
    <template v-if="session.may('keepRoster')" #row-actions="{ row }">
      <el-button v-if="row.state !== 'past'" size="small" @click="editShift(row)">换班</el-button>
    </template>
    <template #above>
      <FormDrawer v-slot="{ close }" v-model="isRosterOpen" title="排班">
        <MakeRoster @saved="isRosterOpen = false; list?.reload()" @cancel="close" />
      </FormDrawer>
      <ActionDialog v-model="model" v-model:open="open" :title="`换班：${editedShift ? plainText(editedShift.organisationName) : ''} ${editedShift?.name ?? ''}`"
        verb="换班"
        :save="save" @done="list?.reload()">
        <FormField v-slot="{ id }" field="personIds" label="值班人员" required>
          <el-select :id="id" v-model="model.personIds" multiple filterable>
            <el-option v-for="one in people.data.value ?? []" :key="one.id" :value="one.id" :label="plainText(one.name)" />
          </el-select>
        </FormField>
        <FormField v-slot="{ id }" field="reason" label="原因" required><el-input :id="id" v-model="model.reason" maxlength="200" /></FormField>
      </ActionDialog>
    </template>
  </ListPage>
</template>

<style scoped>
:deep(.mine) { font-weight: 600; }
</style>
