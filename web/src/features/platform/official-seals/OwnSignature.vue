<script setup lang="ts">
import { ref, watch } from 'vue'
import { call, get } from '@/api/client'
import type { StoredFile } from '@/api/served'
import PageTitle from '@/frame/PageTitle.vue'
import FileUpload from '@/ui/FileUpload.vue'
import LoadState from '@/ui/LoadState.vue'
import { perform, confirmAction, showSuccess } from '@/ui/feedback'
import SignaturePad from '@/ui/SignaturePad.vue'
import { gatherUploads, heldBack } from '@/ui/uploads'
import { useLoad } from '@/ui/useLoad'
import { shortText } from '@/ui/format'

const load = useLoad(() => get('/api/my/signature'))
const files = ref<StoredFile[]>([])
const uploads = gatherUploads()

async function save(picture: StoredFile) {
  await call('PUT', '/api/my/signature', { fileId: picture.id })
  showSuccess('已保存签名')
  await load.reload()
}
watch(() => files.value[0], async picture => {
  if (!picture) return
  await perform(() => save(picture))
  files.value = []
})
async function remove() {
  if (!await confirmAction('删除后，新的审批表上仅打印您的姓名；已制作的文书不变。', '删除签名')) return
  await perform(() => call('DELETE', '/api/my/signature'), '已删除')
  await load.reload()
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <section class="own card">
        <PageTitle />
        <p class="hint">您本人登录后审批、签名时，签名将印在您的意见旁。他人无法代为设置；更换后，已制作的文书不变。</p>
        <p v-if="data.picture && data.savedAt" class="kept in-row-wide">
          <img :src="`data:image/png;base64,${data.picture}`" alt="现在的签名">
          <span class="hint">{{ shortText(data.savedAt) }} 保存</span>
          <el-button :disabled="!!heldBack(uploads)" @click="remove">删除签名</el-button>
          <span class="hint">{{ heldBack(uploads) }}</span>
        </p>
        <p v-else>暂无签名，审批表上仅打印您的姓名。</p>
        <h2>{{ data.picture ? '重新书写' : '书写签名' }}</h2>
        <SignaturePad :key="data.savedAt ?? ''" :send="save" />
        <h2>或上传写在白纸上的签名照片</h2>
        <FileUpload v-model="files" :multiple="false" />
      </section>
    </template>
  </LoadState>
</template>

<style scoped>
.own { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap-3); max-width: 640px; padding: var(--gap-4); }
img { max-width: 240px; max-height: 80px; }
</style>
