<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import RequestForm from '@/ui/RequestForm.vue'
import type { FieldOverrides } from '@/ui/formOptions'
import { thisYear, today } from '@/ui/format'
import { useChoices } from './choices'

type Kind = Schemas['OversightKind']

const kindHints: Record<Kind, string> = { full: '从全部案件和检查中随机抽取', special: '从某一类案件和检查中随机抽取', directed: '针对具体问题，指定案卷' }
const { agency, member } = useChoices()
const kind = ref<Kind>('full')
const open = ref(false)
const requiredField = { required: true }
const overrides = computed<FieldOverrides>(() => ({
  organisationId: agency.value,
  memberId: member.value,
  keyword: kind.value === 'special' ? requiredField : null,
  ...kind.value === 'directed'
    ? { cases: null, inspections: null, valueName: null, valueOn: null }
    : { cases: requiredField, inspections: requiredField, valueName: requiredField, valueOn: requiredField },
}))
const initial = computed(() => ({ periodFrom: `${thisYear()}-01-01`, periodTo: today(), finishBy: today(30), cases: 5, inspections: 10 }))

function openForm(chosen: Kind) {
  [kind.value, open.value] = [chosen, true]
}
</script>

<template>
  <el-dropdown trigger="click" @command="openForm">
    <el-button type="primary">制定稽查计划</el-button>
    <template #dropdown>
      <el-dropdown-menu>
        <el-dropdown-item v-for="(text, key) in kindHints" :key="key" :command="key">
          {{ words.OversightKind[key].word }}<span class="hint about">{{ text }}</span>
        </el-dropdown-item>
      </el-dropdown-menu>
    </template>
  </el-dropdown>
  <RequestForm v-model:open="open" path="/api/oversights" :title="`${words.OversightKind[kind].word}计划`" verb="制定计划" :overrides="overrides" :initial="initial"
    :extra-body="{ kind }"
    :next="kind === 'directed' ? '随后指定案卷。' : '名单随即封存，公开随机数公布后抽取。'" @done="made => $router.push(`/oversights/${(made as { id: string }).id}`)" />
</template>

<style scoped>
.about { margin-left: var(--gap-3); }
</style>
