<script setup lang="ts">
import { useRouter } from 'vue-router'
import { call } from '@/api/client'
import { usePage } from '@/frame/usePage'
import { perform } from '@/ui/feedback'

/** The page that the inbox opens for the legal desk when a case uses a legal basis typed in by hand. */
const page = usePage()
const router = useRouter()
const caseId = page.param('id')

async function createDraft() {
  const draft = await perform(() => call('POST', '/api/cause-drafts', { caseId }))
  if (!draft) return
  await router.push(`/causes/${draft.code}`)
  await page.close()
}
</script>

<template>
  <section class="card from-case">
    <h1>将自填依据加入案由库</h1>
    <p class="gap-around">承办人在<RouterLink :to="`/cases/${caseId}`">该案件</RouterLink>中自行填写了处罚依据。入库后，同类案件可直接选用；该案件仍按自填依据办理。</p>
    <p class="gap-around">如案由库中已有同一行为的案由，请<RouterLink to="/causes">找到该案由</RouterLink>，添加一条依据；如无，则以承办人填写的条款和幅度为底稿新增：</p>
    <el-button type="primary" @click="createDraft">据此新增案由</el-button>
  </section>
</template>

<style scoped>
.from-case { max-width: 720px; }
</style>
