<script setup lang="ts">
import { ref } from 'vue'
import { call, get } from '@/api/client'
import DayRange from '@/ui/DayRange.vue'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import { showSuccess } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { plainText, today } from '@/ui/format'
import { readPeople } from './people'

const emit = defineEmits<{ saved: [], cancel: [] }>()
const organisations = useLoad(() => get('/api/organisations', { size: 200 }))
const people = useLoad(readPeople)
const patterns: Record<string, { word: string, turns: { name: string, start: string, hours: number }[] }> = {
  two: {
    word: '两班：白班 08:00、夜班 20:00',
    turns: [
      { name: '白班', start: '08:00', hours: 12 },
      { name: '夜班', start: '20:00', hours: 12 },
    ],
  },
  three: {
    word: '三班：早班 08:00、中班 16:00、晚班 00:00',
    turns: [
      { name: '早班', start: '08:00', hours: 8 },
      { name: '中班', start: '16:00', hours: 8 },
      { name: '晚班', start: '00:00', hours: 8 },
    ],
  },
  one: { word: '一班：08:30 起 24 小时', turns: [{ name: '值班', start: '08:30', hours: 24 }] },
}
const model = ref({ organisationId: '', from: today(), to: today(29), pattern: 'two', perShift: 1, personIds: [] as string[] })

async function save() {
  const { pattern, ...rest } = model.value
  const answer = await call('POST', '/api/duty/shifts', { ...rest, turns: patterns[pattern]!.turns })
  showSuccess(`已排 ${answer.shifts} 班`)
}
</script>

<template>
  <FormPage v-model="model" name="" verb="排班" next="按所选顺序轮换；有变动再逐班换人。" :save="save" @saved="emit('saved')" @cancel="emit('cancel')">
    <FormField v-slot="{ id }" field="organisationId" label="值班单位" required>
      <el-select :id="id" v-model="model.organisationId" filterable>
        <el-option v-for="one in organisations.data.value?.items ?? []" :key="one.id" :value="one.id" :label="plainText(one.name)" />
      </el-select>
    </FormField>
    <FormField field="from" label="日期" required hint="一次最多92天。"><DayRange planned v-model:from="model.from" v-model:to="model.to" /></FormField>
    <FormField v-slot="{ id }" field="turns" label="班次" required>
      <el-select :id="id" v-model="model.pattern"><el-option v-for="(one, key) in patterns" :key="key" :value="key" :label="one.word" /></el-select>
    </FormField>
    <FormField v-slot="{ id }" field="perShift" label="每班人数" required><el-input-number :id="id" v-model="model.perShift" :min="1" :max="10" /></FormField>
    <FormField v-slot="{ id }" field="people" label="轮换人员" required hint="按选择的先后轮换；连续两班不会是同一人。">
      <el-select :id="id" v-model="model.personIds" multiple filterable>
        <el-option v-for="one in people.data.value ?? []" :key="one.id" :value="one.id" :label="plainText(one.name)" />
      </el-select>
    </FormField>
  </FormPage>
</template>
