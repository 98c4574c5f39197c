<script setup lang="ts">
import { get } from '@/api/client'
import { usePage } from '@/frame/usePage'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import DraftEditor from './DraftEditor.vue'

/** Opens a draft in the editor, only for its author and only while it is still being drafted. */
const id = usePage().param('id')
const load = useLoad(async () => {
  // The version is read before the form. If the form changes in between, saving is refused and cannot overwrite that change.
  const file = await get(`/api/checklists/${id}`)
  return { file, content: await get(`/api/checklists/${id}/questions`) }
})
useLive('checklists', () => void load.reload())
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data: { file, content } }">
      <DraftEditor v-if="file.next.some(one => one.act === 'edit')" :id="id" :version="file.version" :content="content" :remarks="file.thing!.remarks"
        :reload="load.reload" />
      <EmptyState v-else kind="empty" title="该清单当前无法修改" detail="起草中的清单仅限起草人修改。已报请的清单可取回，已启用的清单可修订。">
        <RouterLink :to="`/checklists/${id}`">查看清单</RouterLink>
      </EmptyState>
    </template>
  </LoadState>
</template>
