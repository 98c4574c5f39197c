<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import { certificateStates } from '@/features/registry/people/person'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

/** Shows the user's own 执法证, then the certificates in the user's area that have expired or will expire soon. */
const load = useLoad(async () => {
  const { personId } = await get('/api/staff-files/mine')
  const [own, pagesByState] = await Promise.all([
    personId ? get(`/api/people/${personId}`) : undefined,
    Promise.all(['lapsed', 'expired', 'expiring'].map(state => get('/api/people', { state, sort: 'validTo', size: 5 }))),
  ])
  return { own, others: pagesByState.flatMap(page => page.items).filter(one => one.onPost && one.id !== personId), valid: pagesByState[0]?.counts?.valid ?? 0 }
})
useLive('people', () => void load.reload())
const certificate = computed(() => [...load.data.value?.own?.certificates ?? []].sort((a, b) => b.validTo.localeCompare(a.validTo))[0])
</script>

<template>
  <section class="card">
    <h2>执法证</h2>
    <LoadState v-slot="{ data }" :load="load" :rows="2">
      <p v-if="data.own && certificate" class="line own">
        <RouterLink to="/my-file">本人</RouterLink><span><StateTag v-bind="certificateStates[data.own.state]!" /></span>
        <span>证号 {{ certificate.number }}，有效期至 {{ certificate.validTo }}{{ certificate.daysLeft > 0 ? `，还有 ${certificate.daysLeft} 天` : '' }}</span>
      </p>
      <p v-else class="hint">您未登记执法证。</p>
      <p v-for="one in data.others" :key="one.id" class="line">
        <RouterLink :to="`/people/${one.id}`">{{ plainText(one.name) }}</RouterLink><span><StateTag v-bind="certificateStates[one.state]!" /></span>
        <span>{{ plainText(one.organisation) }}，有效期至 {{ one.validTo }}</span>
      </p>
      <p class="hint">本辖区 {{ data.valid }} 人的执法证有效。<RouterLink to="/people?sort=validTo">按到期先后查看全部 ›</RouterLink></p>
    </LoadState>
  </section>
</template>

<style scoped>
.line { display: grid; grid-template-columns: 96px 104px minmax(0, 1fr); align-items: baseline; margin: var(--gap-2) 0; }
.own { font-weight: 600; }
</style>
