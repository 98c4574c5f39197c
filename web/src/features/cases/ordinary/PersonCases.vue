<script setup lang="ts">
import { get } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { factText, plainText } from '@/ui/format'

const props = defineProps<{ person: string }>()
const canRead = useSession().may('readCases')
const load = useLoad(() => get('/api/cases', { person: props.person, size: 5 }), canRead)
</script>

<template>
  <p v-if="!canRead" class="hint">当前岗位无权查看案件。</p>
  <LoadState v-else v-slot="{ data }" :load="load">
    <p v-for="one in data.items" :key="one.id" class="line">
      <span>{{ factText(one.filedOn ?? '未立案') }}</span><RouterLink :to="`/cases/${one.id}`">{{ plainText(one.title) }}</RouterLink>
      <StateTag v-bind="words.CaseState[one.state]" />
    </p>
    <p class="hint">
      <template v-if="data.total">调查、审查、审核、听证或审批过的案件共 <RouterLink :to="`/cases?person=${person}`">{{ data.total }} 件</RouterLink>。</template>
      <template v-else>尚未参与过案件。</template>
    </p>
  </LoadState>
</template>

<style scoped>
.line { display: grid; grid-template-columns: 6.5em minmax(0, 1fr) auto; align-items: baseline; gap: var(--gap-3); margin-bottom: var(--gap-2); }
</style>
