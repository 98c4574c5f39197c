<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import FileLinks from '@/ui/FileLinks.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import StateTag from '@/ui/StateTag.vue'
import { plainText, shortText } from '@/ui/format'
import CapabilityBars from '../laboratories/CapabilityBars.vue'

const id = String(useRoute().params.id)
</script>

<template>
  <WorkflowPage v-slot="{ thing }" :path="`/api/station-audits/${id}`" topic="station-audits" :title="it => `${it.laboratoryName}质量核查`"
    :state="it => words.StationAuditState[it.state]" :due="it => it.dueAt ?? undefined"
    :looks="{ cancel: { danger: true } }"
    :facts="it => [['核查日期', it.day], ['核查人', it.auditor], ['核查内容', it.scope]]">
    <h3 class="subheading">发现的问题</h3>
    <p v-for="(finding, at) in thing.findings" :key="at">
      {{ at + 1 }}. <StateTag v-bind="words.StationFault[finding.severity]" /> {{ plainText(finding.text) }}
    </p>
    <p v-if="!thing.findings.length" class="hint">暂无问题记录。</p>
    <h3 v-if="thing.mendings.length" class="subheading">整改情况</h3>
    <p v-for="(mending, at) in thing.mendings" :key="at">
      <span class="hint">{{ shortText(mending.at) }} {{ mending.by }}</span> {{ plainText(mending.text) }} <FileLinks :ids="mending.fileIds" />
    </p>
    <h3 class="subheading">登记核查时的能力 <RouterLink class="beside-heading" :to="`/laboratories/${thing.laboratoryId}`">查看当前情况</RouterLink></h3>
    <CapabilityBars :checks="thing.capability" />
  </WorkflowPage>
</template>

<style scoped>
p { margin: var(--gap-1) 0; overflow-wrap: anywhere; }
</style>
