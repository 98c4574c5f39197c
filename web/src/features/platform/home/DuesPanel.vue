<script setup lang="ts">
import { get } from '@/api/client'
import { shortName } from '@/features/monitoring/latest/latest'
import OverviewPanel from '@/features/platform/overview/OverviewPanel.vue'
import { useSession } from '@/frame/session'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText, today } from '@/ui/format'
import { duesOf } from './dues'

/** 欠缺: items that are missing although no order demands them. Items with an inbox entry of their own, such as a permit to renew, are shown in 优先办理. */
const session = useSession()
const load = useLoad(async () => {
  const days = { from: today(-3), to: today(), size: 50 }
  const [gaps, marks, disclosures, plans] = await Promise.all([
    get('/api/transmission/gaps', days), get('/api/marks', days), get('/api/disclosures', { state: 'missing', size: 20 }),
    get('/api/self-monitoring', { state: 'missing', size: 20 }),
  ])
  return duesOf({ gaps: gaps.items, marks: marks.items, disclosures: disclosures.items, plans: plans.items })
})
useLive(['marks', 'disclosures'], () => void load.reload())
</script>

<template>
  <OverviewPanel title="欠缺" hint="信息披露、自行监测、近三天没有标记的缺数" :load="load">
    <template #default="{ data }">
      <ul v-if="data.length">
        <li v-for="one in data" :key="one.key">
          <RouterLink :to="one.path">
            <b>{{ one.what }}</b> <span v-if="session.together">{{ plainText(shortName(one.whose)) }}</span> <span>{{ plainText(one.about) }}</span>
          </RouterLink>
          <DeadlineTag v-if="one.due" :due="one.due" />
        </li>
      </ul>
      <p v-else class="none">信息披露、自行监测和标记都齐了。</p>
    </template>
  </OverviewPanel>
</template>

<style scoped>
ul { flex: 1; margin: 0; padding: 0; overflow-y: auto; list-style: none; }
li { display: flex; align-items: center; gap: var(--gap-3); padding: 7px 14px; border-top: 1px solid var(--line); }
a { flex: 1; min-width: 0; overflow: hidden; color: var(--ink); text-overflow: ellipsis; white-space: nowrap; }
a:hover { color: var(--accent); }
a span { margin-left: var(--gap-2); color: var(--ink-2); }
.none { padding: 0 14px; color: var(--ink-2); }
@media (max-width: 700px) { a { white-space: normal; } }
</style>
