<script setup lang="ts">
import { computed, watch } from 'vue'
import { get } from '@/api/client'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'

/** Shown among the next steps of a case: the items still to be published or withdrawn, who is responsible and the deadline. */
const props = defineProps<{ file: { case: { id: string, version: number, decision?: object | null }, undone: readonly unknown[] } }>()
const isDecided = computed(() => Boolean(props.file.case.decision) || props.file.undone.length > 0)
const load = useLoad(async () => (isDecided.value ? get(`/api/case-publicity/${props.file.case.id}`) : undefined))
watch(() => props.file.case.version, () => void load.reload())
useLive('cases', () => void load.reload())
const steps = computed(() => (load.data.value?.lines ?? []).flatMap(({ next, path, title }) => (next ? [{ ...next, path, title }] : [])))
</script>

<template>
  <div v-if="steps.length">
    <p v-for="one in steps" :key="one.title" class="in-row" :title="one.title">
      <RouterLink v-if="one.path" :to="one.path">{{ one.step }} ›</RouterLink><template v-else>{{ one.step }}</template>
      <span class="hint">由{{ one.by }}办理</span><DeadlineTag v-if="one.dueAt" :due="one.dueAt" />
    </p>
  </div>
</template>
