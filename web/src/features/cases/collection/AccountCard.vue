<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import { useLoad } from '@/ui/useLoad'
import { dayOfCell, dayText, plainText, today } from '@/ui/format'
import type { CaseFileView } from '../ordinary/case'
import AccountParts from './AccountParts.vue'
import CourtLines from './CourtLines.vue'

/** 执行 on the page of a case: its money on any day, the court, and the archive. */
const props = defineProps<{ file: CaseFileView }>()
const asOfDay = ref<string | null>(null)
const hasAccount = computed(() => props.file.debt !== null || props.file.undone.some(one => one.account))
const load = useLoad(async () => (hasAccount.value ? get(`/api/cases/${props.file.case.id}/account`, { on: asOfDay.value ?? undefined }) : undefined))
watch([asOfDay, () => props.file.case.version], () => void load.reload())
const archived = computed(() => props.file.case.closing?.archived)
</script>

<template>
  <section v-if="hasAccount || archived" id="case-account" class="card in-column-close small-text">
    <h2>
      执行
      <el-date-picker v-if="hasAccount" v-model="asOfDay" size="small" value-format="YYYY-MM-DD" placeholder="截至今天" aria-label="截止日期"
        :disabled-date="(cell: Date) => dayOfCell(cell) > today()" />
    </h2>
    <AccountParts v-if="load.data.value" :account="load.data.value" :owner-id="file.case.id" @changed="load.reload()" />
    <p v-if="file.courtBy">如不履行，最迟 <b>{{ file.courtBy }}</b> 申请法院强制执行；此前须先催告。</p>
    <CourtLines v-if="file.case.execution" :execution="file.case.execution" />
    <p v-if="archived">
      <b>{{ dayText(archived.on) }} 归档</b>，档号 {{ plainText(archived.number) }}，保管期限{{ words.ArchiveTerm[archived.term].word }}；此后只登记复议、诉讼和对决定的纠正。
    </p>
  </section>
</template>

<style scoped>
h2 { display: flex; align-items: center; justify-content: space-between; }
</style>
