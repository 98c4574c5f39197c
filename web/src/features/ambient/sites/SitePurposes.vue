<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText } from '@/ui/format'
import PurposeButton from './PurposeButton.vue'

/** A site's current and past evaluation purposes, and its suspect hours. */
const props = defineProps<{ file: Schemas['ShowSiteView'] }>()
const emit = defineEmits<{ done: [] }>()
const session = useSession()
const withdrawal = ref({ open: false, entry: 0 })
const entries = computed(() => props.file.purposes.map((one, entry) => ({ ...one, entry }))
  .sort((a, b) => (b.from ?? '').localeCompare(a.from ?? '') || b.entry - a.entry))
const suspects = useLoad(() => get('/api/site-suspects', { siteId: props.file.site.id }))
useLive('sites', () => void suspects.reload(), 5000)
</script>

<template>
  <div v-if="file.site.purpose && file.presumed" class="in-column-close">
    <p>
      现在是 <b>{{ words.SitePurpose[file.site.purpose].word }}</b>
      <PurposeButton v-if="session.may('manageMonitors')" :sites="[file.site]" @done="emit('done')" />
    </p>
    <p v-for="one in entries" :key="one.entry" :class="{ hint: one.withdrawn }">
      {{ one.from ? `自 ${one.from} 起` : '从一开始' }}：{{ words.SitePurpose[one.purpose].word }}
      <span class="hint">{{ plainText(one.basis) }} · {{ one.by }} {{ dayText(one.at) }}</span>
      <template v-if="one.withdrawn">（{{ plainText(one.withdrawn) }}）</template>
      <button v-else-if="session.may('manageMonitors')" type="button" class="as-link" @click="withdrawal = { open: true, entry: one.entry }">撤回</button>
    </p>
    <p v-if="entries.every(one => one.from || one.withdrawn)" class="hint">
      未设定的时段推定为“{{ words.SitePurpose[file.presumed].word }}”。只有“城市和区县评价”“仅区县评价”计入排名。
    </p>
    <p v-for="one in suspects.data.value?.items.filter(row => row.hours)" :key="one.id">
      <RouterLink :to="`/site-suspects/${one.id}`">{{ one.hours }} 个小时可疑：{{ words.SuspectCause[one.cause].word }}</RouterLink>
    </p>
    <RequestForm v-model:open="withdrawal.open" :path="`/api/sites/${file.site.id}/withdraw-purpose`" title="撤回该评价用途" verb="撤回"
      next="按其余的设定重算排名。" :extra-body="{ version: file.version, entry: withdrawal.entry }" @done="emit('done')" @stale="emit('done')" />
  </div>
</template>

<style scoped>
b, span { margin-right: var(--gap-3); }
</style>
