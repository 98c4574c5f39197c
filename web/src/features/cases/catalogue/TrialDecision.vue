<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import PaperSheet from '@/ui/PaperSheet.vue'
import { useLoad } from '@/ui/useLoad'
import { tierName, type Place } from './cause'

/** 试出决定书: how the chosen tier reads in a decision. */
const props = defineProps<{ code: string, number: number | null, place: Place, /** Saves what was typed. */ save: () => Promise<unknown> }>()
const open = ref(false)
const load = useLoad(async () => {
  await props.save()
  return get(`/api/causes/${props.code}/trial`, { number: props.number ?? undefined, basis: props.place.basis, tier: props.place.tier })
}, false)

function openDrawer() {
  open.value = true
  void load.reload()
}
</script>

<template>
  <el-button class="no-print" @click="openDrawer">试出决定书</el-button>
  <el-drawer v-model="open" :title="`试出决定书（${tierName(place.tier)}）`" size="min(860px, 96vw)" append-to-body>
    <p v-if="load.problem.value" class="hint" role="alert">{{ load.problem.value.title }}</p>
    <LoadState v-else :load="load">
      <template #default="{ data }">
        <p class="hint">当事人、事实和罚款数额均为虚构，不编文号，不保存。</p>
        <PaperSheet v-bind="data" number="（样张）" />
      </template>
    </LoadState>
  </el-drawer>
</template>
