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
    <h1>把自填依据加入案由库</h1>
    <p class="gap-around">承办人在<RouterLink :to="`/cases/${caseId}`">这个案件</RouterLink>里自己填写了处罚依据。入库以后，同样的案件可以直接选用；这个案件仍按自填的依据办理。</p>
    <p class="gap-around">案由库里已有同一行为的案由的，请<RouterLink to="/causes">找到它</RouterLink>，加一条依据。没有的，以承办人填写的条款和幅度为底稿新增：</p>
    <el-button type="primary" @click="createDraft">据此新增案由</el-button>
  </section>
</template>

<style scoped>
.from-case { max-width: 720px; }
</style>
