<script setup lang="ts">
import { get } from '@/api/client'
import { words } from '@/api/words'
import RequestButton from '@/ui/RequestButton.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'

/** The clues based on a finding, with their outcomes, and a button that turns the finding into a clue. */
const props = defineProps<{ id: string }>()
const { data, reload } = useLoad(() => get(`/api/model-clues/of-hit/${props.id}`))
useLive(['clues', 'findings'], () => void reload())
</script>

<template>
  <p v-if="data" class="in-row-wide gap-below">
    <span v-for="clue in data.clues" :key="clue.id">
      <RouterLink :to="`/clues/${clue.id}`">{{ clue.number }}</RouterLink> <StateTag v-bind="words.ModelVerdict[clue.verdict]" />
    </span>
    <RequestButton v-if="!data.blocked" :path="`/api/model-clues/of-hit/${id}`" word="转为线索" permission="registerClues" size="small"
      next="以该项发现登记线索，立案审查期限自今日起算。" @done="reload" />
  </p>
</template>
