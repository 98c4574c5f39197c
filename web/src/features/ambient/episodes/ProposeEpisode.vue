<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import type { Schemas } from '@/api/served'
import { useDivisions, type Division } from '@/frame/divisions'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import type { FieldOverrides } from '@/ui/formOptions'
import { isoText, today } from '@/ui/format'

const props = defineProps<{ level?: Schemas['ControlLevel'], division?: string }>()
const [router, session, divisions] = [useRouter(), useSession(), useDivisions()]
const open = ref(false)

// Lists cities as well as counties, because a province can propose a warning for one of its cities.
const areasOf = (level: readonly Division[]): [string, string][] =>
  level.filter(area => area.code.length === 6).flatMap(area => [[area.code, area.name], ...areasOf(area.children ?? [])])
const overrides = computed<FieldOverrides>(() => ({ division: { kind: 'choice', choices: Object.fromEntries(areasOf(divisions.tree)) } }))
const initialValues = () =>
  ({ fromAt: isoText(), untilAt: isoText(`${today(3)}T00:00:00+08:00`), level: props.level ?? null, division: props.division ?? null })
</script>

<template>
  <template v-if="session.may('writeReports')">
    <el-button type="primary" @click="open = true">提请启动预警</el-button>
    <RequestForm v-model:open="open" path="/api/episodes" title="提请启动预警" verb="提请启动预警" next="批准后才向企业下达停限产指令，并向社会公开。" :fit="overrides" :given="initialValues()"
      @done="answer => router.push(`/episodes/${(answer as Schemas['ProposeEpisodeProposed']).id}`)" />
  </template>
</template>
