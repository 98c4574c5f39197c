<script setup lang="ts">
import { get, getAll } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'

/** The rounds through a grid, newest first, with their photos and what was reported on them. */
const props = defineProps<{ id: string }>()
const load = useLoad(async () => {
  const [rounds, clues] = await Promise.all([get(`/api/grids/${props.id}/patrols`), getAll('/api/clues', { gridId: props.id })])
  return { rounds, clues }
})
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <p v-if="!data.rounds.length" class="hint">暂无巡查记录。</p>
      <article v-for="round in data.rounds" :key="round.id">
        <RouterLink :to="`/grids/patrols/${round.id}`"><b>{{ shortText(round.at) }}</b></RouterLink>
        {{ plainText(round.by) }}，{{ round.minutes ? `${round.minutes} 分钟` : '巡查中' }}<template v-if="round.problems">，发现问题 {{ round.problems }} 个</template>
        <p>{{ plainText(round.seen) }}</p>
        <a v-for="(file, at) in round.files" :key="file" :href="`/api/files/${file}`" target="_blank">照片 {{ at + 1 }}</a>
        <p v-for="clue in data.clues.filter(each => each.patrolId === round.id)" :key="clue.id">
          问题：<RouterLink :to="`/clues/${clue.id}`">{{ plainText(clue.content) }}</RouterLink>
        </p>
      </article>
    </template>
  </LoadState>
</template>

<style scoped>
article { padding: var(--gap-2) 0; border-bottom: 1px solid var(--line); }
a { margin-right: var(--gap-2); }
</style>
