<script setup lang="ts">
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useFollowingLoad } from '@/ui/useLoad'
import { paperDate, plainText } from '@/ui/format'
import PublicLinks from '../quality/PublicLinks.vue'
import { useAsked } from '../quality/useAsked'
import RankTables from './RankTables.vue'

/** The newest bulletin with its ranks, or the one that is chosen. */
const id = useAsked().asked('id')
const load = useFollowingLoad(async () => {
  const all = await get('/api/public/quality-bulletins')
  const shownId = id.value || (all.find(one => !one.withdrawn) ?? all[0])?.id
  return { all, bulletin: shownId ? await get(`/api/public/quality-bulletins/${shownId}`) : undefined }
})
</script>

<template>
  <div class="quality">
    <PublicLinks />
    <LoadState v-slot="{ data: { all, bulletin } }" :load="load">
      <template v-if="!bulletin"><h1>排名和通报</h1><p class="card">尚未发布环境质量通报。</p></template>
      <template v-else>
        <header>
          <h1>{{ bulletin.title }}</h1>
          <select v-if="all.length > 1" :value="bulletin.id" aria-label="往期通报" @change="id = ($event.target as HTMLSelectElement).value">
            <option v-for="one in all" :key="one.id" :value="one.id">{{ one.title }}{{ one.withdrawn ? '（已撤回）' : '' }}</option>
          </select>
        </header>
        <p class="hint">
          {{ bulletin.agency }}，{{ bulletin.number }}，{{ paperDate(bulletin.issuedAt) }}发布。
          <a v-if="bulletin.figures" :href="`/api/public/quality-bulletins/${bulletin.id}/docx`">下载原文</a>
        </p>
        <RankTables v-if="bulletin.figures" :sheet="bulletin.figures" />
        <p v-else class="card">该通报已撤回：{{ plainText(bulletin.withdrawnReason ?? '') }}</p>
        <section v-if="bulletin.remarks" class="card"><header><h2>工作要求</h2></header><p class="written">{{ plainText(bulletin.remarks) }}</p></section>
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
select { max-width: 100%; min-height: 40px; padding: 0 var(--gap-2); border: 1px solid #82908a; border-radius: var(--radius); font: inherit; }
</style>
