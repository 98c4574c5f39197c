<script setup lang="ts">
import { useRouter } from 'vue-router'
import { call } from '@/api/client'
import { useSession } from '@/frame/session'
import { useBusy } from '@/ui/feedback'

/** Creates a draft and opens it in the editor. The draft is empty, the next edition of a checklist, or an independent copy. */
const props = defineProps<{ copyOf?: string, revisable?: boolean }>()
const [session, router, { busy, run }] = [useSession(), useRouter(), useBusy()]

async function createDraft(revises: boolean) {
  const draft = await run(() => call('POST', '/api/checklists/drafts', { copyOf: props.copyOf ?? null, revises }))
  if (draft) await router.push(`/checklists/${draft.id}/edit`)
}
</script>

<template>
  <template v-if="session.may('dispatchTasks')">
    <el-button v-if="revisable" type="primary" :disabled="busy" title="新版本启用后取代该版本" @click="createDraft(true)">修订</el-button>
    <el-button :type="copyOf ? 'default' : 'primary'" :disabled="busy" @click="createDraft(false)">{{ copyOf ? '复制为另一份清单' : '新建清单' }}</el-button>
  </template>
</template>
