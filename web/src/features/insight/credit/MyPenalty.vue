<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import { usePage } from '@/frame/usePage'
import RequestForm from '@/ui/RequestForm.vue'
import DetailPage from '@/ui/DetailPage.vue'
import LoadState from '@/ui/LoadState.vue'
import type { PageAction } from '@/ui/nextActions'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText } from '@/ui/format'
import RepairConditions from './RepairConditions.vue'
import { shownStates } from './shown'

/** A published decision as its party sees it: the end of its publication, and the conditions for credit repair that are not yet met. */
const page = usePage((): string | undefined => load.data.value?.decision.number)
const id: string = page.param('id')
const load = useLoad(() => get(`/api/my/penalties/${id}`))
useLive('credit-repairs', () => void load.reload())
const isFormOpen = ref(false)
const acts = computed<PageAction[]>(() =>
  load.data.value?.conditions.length ? [{ key: 'repair', word: '申请信用修复', primary: true, refused: load.data.value.blocked ?? undefined }] : [])
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <DetailPage :title="data.decision.number" :subtitle="data.decision.title" :state="shownStates[data.decision.state]" :acts="acts"
        :sections="[{ key: 'repair', title: '公示与修复' }]" @act="isFormOpen = true">
        <template #acts><a :href="`/public/decisions/${id}`" target="_blank">公开页面</a></template>
        <template #section-repair>
          <p v-if="data.conditions.length">
            该决定按{{ data.decision.serious ? '严重' : '一般' }}失信信息公示至 <b>{{ data.decision.shownUntil && dayText(data.decision.shownUntil) }}</b>，到期自动停止。
            如符合下列条件，可申请提前停止，不收费。
          </p>
          <p v-else>{{ data.decision.state === 'fallen' ? '该决定已被变更或撤销，公开信息即将撤回，无需申请。' : '该决定已不再公示。' }}</p>
          <RepairConditions :conditions="data.conditions" />
          <p v-for="one in data.applications" :key="one.id" class="asked">
            {{ dayText(one.askedAt) }} 申请 <StateTag v-bind="words.CreditRepairState[one.state]" />
            {{ one.answer ? plainText(one.answer) : `${dayText(one.dueAt)} 前答复` }}
          </p>
        </template>
      </DetailPage>
    </template>
  </LoadState>
  <RequestForm v-model:open="isFormOpen" :path="`/api/my/penalties/${id}/repair`" title="申请信用修复" verb="提交申请" @done="load.reload()" />
</template>

<style scoped>
.asked { padding: var(--gap-2) 0; }
</style>
