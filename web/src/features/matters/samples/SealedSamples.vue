<script setup lang="ts">
import { getAll } from '@/api/client'
import { words } from '@/api/words'
import StateTag from '@/ui/StateTag.vue'
import { plainText } from '@/ui/format'
import { useLoad } from '@/ui/useLoad'
import { bottleOf } from './labels'
import { describeDetails, type Taken } from './sampling'

/** The samples that a record names. Once the record is sealed, each leads to its own page. */
const props = defineProps<{ record: { id: string, number: string }, samples: readonly Taken[] }>()
const { data: stored } = useLoad(() => getAll('/api/samples', { q: props.record.number }))
const findStored = (taken: Taken) => stored.value?.find(one => one.inspectionId === props.record.id && bottleOf(one.bottle) === bottleOf(taken.bottle))
</script>

<template>
  <p v-for="one in samples" :key="one.at + one.bottle" class="gap-around">
    样品
    <template v-if="findStored(one)">
      <RouterLink :to="`/samples/${findStored(one)!.id}`">{{ plainText(one.bottle) }}</RouterLink>
      <StateTag v-bind="words.FieldSampleState[findStored(one)!.state]" class="state" />
    </template>
    <template v-else>{{ plainText(one.bottle) }}：</template>
    {{ plainText(`${one.point}，封条号 ${one.seal}，测定${one.factors}。${describeDetails(one)}`) }}
  </p>
</template>

<style scoped>
.state { margin-left: var(--gap-2); }
</style>
