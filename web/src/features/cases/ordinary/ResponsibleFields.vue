<script setup lang="ts">
import FormField from '@/ui/FormField.vue'
import { personTyped, type ResponsibleTyped } from './party'

/** 双罚 inside a FormPage: who gets a case of his own, or why nobody does. Start it with `noResponsible`, check it with `responsibleFaults`. */
const { at = 'responsible.', said = '', ordered = false, representative = '', later = false } = defineProps<{
  /** The prefix of the field names. */
  at?: string
  /** The article's wording on the responsible persons. */
  said?: string
  /** Whether the article requires the persons to be penalised. */
  ordered?: boolean
  /** The party's representative, offered as the first person. */
  representative?: string
  /** Set when used from a running case: only the persons are asked for. */
  later?: boolean
}>()
const typed = defineModel<ResponsibleTyped>({ required: true })
const positions = ['法定代表人', '主要负责人', '总经理', '分管环保的副总经理', '厂长', '环保负责人', '项目负责人']
const suggestPositions = (text: string, show: (found: { value: string }[]) =>
  void) => { show(positions.filter(one => one.includes(text)).map(value => ({ value }))) }

function togglePersons(on: unknown) {
  typed.value.persons = on ? [personTyped(representative, representative ? '法定代表人' : '')] : []
  typed.value.alone = false
}
</script>

<template>
  <div class="in-column-close">
    <FormField :field="`${at}persons`" label="责任人员" :hint="`${said ? `${said}。` : ''}每人一案，共用证据，分别告知、听证和决定。`">
      <el-checkbox v-if="!later" :model-value="typed.persons.length > 0" @update:model-value="togglePersons">同时对责任人员立案</el-checkbox>
    </FormField>
    <div v-for="(one, index) in typed.persons" :key="index" class="person">
      <FormField v-slot="{ id }" :field="`${at}persons.${index}.name`" label="责任人员姓名" required>
        <el-input :id="id" v-model="one.name" maxlength="50" />
      </FormField>
      <FormField v-slot="{ id }" :field="`${at}persons.${index}.position`" label="当时的职务" required>
        <el-autocomplete :id="id" v-model="one.position" :fetch-suggestions="suggestPositions" maxlength="50" />
      </FormField>
      <FormField v-slot="{ id }" :field="`${at}persons.${index}.idNumber`" label="本人身份证件号码">
        <el-input :id="id" v-model="one.idNumber" maxlength="30" placeholder="事先告知前须补充" />
      </FormField>
      <FormField v-slot="{ id }" :field="`${at}persons.${index}.address`" label="本人住址">
        <el-input :id="id" v-model="one.address" maxlength="200" placeholder="事先告知前须补充" />
      </FormField>
      <el-button v-if="typed.persons.length > 1" link type="danger" class="drop" @click="typed.persons.splice(index, 1)">移除此人</el-button>
    </div>
    <div v-if="typed.persons.length" class="more in-row-wide">
      <el-button size="small" @click="typed.persons.push(personTyped())">添加一人</el-button>
      <el-checkbox v-if="!later" v-model="typed.alone">仅对责任人员立案（单位已另案处理或已注销）</el-checkbox>
    </div>
    <FormField v-else-if="ordered && !later" v-slot="{ id }" :field="`${at}whyNot`" label="不处罚责任人员的理由"
      hint="条文规定应当处罚。如责任人员尚未查清，可暂不填写，调查中再在案件页立案。">
      <el-input :id="id" v-model="typed.whyNot" type="textarea" :rows="2" maxlength="2000" />
    </FormField>
  </div>
</template>

<style scoped>
.person {
  display: grid; grid-template-columns: repeat(auto-fit, minmax(180px, 1fr)); gap: var(--gap-2) var(--gap-3); padding: var(--gap-3);
  background: var(--page); border-radius: var(--radius);
}
.drop { grid-column: 1 / -1; justify-self: end; }
</style>
