<script setup lang="ts">
import { call, keep } from '@/api/client'
import type { Schemas } from '@/api/served'
import { copyText } from '@/ui/copyText'
import FormField from '@/ui/FormField.vue'
import { perform } from '@/ui/feedback'

/** Has the server generate a backup key and shows it once only. The key takes effect only when the form is saved. */
const newKey = defineModel<Schemas['BackupSettingsMadeKey'] | undefined>({ required: true })
const isKeyStored = defineModel<boolean>('kept', { required: true })

async function generateKey() {
  newKey.value = await perform(() => call('POST', '/api/settings/backup/key'))
  isKeyStored.value = false
}
const downloadKey = () => keep(new Blob([`${newKey.value!.key}\n`], { type: 'application/octet-stream' }), `qingjian-backup-${newKey.value!.number}.key`)
</script>

<template>
  <FormField v-slot="{ id }" field="key" label="备份密钥" required hint="所有备份均使用该密钥加密。密钥仅显示一次且无法补发；服务器损坏后，没有该密钥将无法恢复数据。">
    <div v-if="!newKey"><el-button @click="generateKey">生成密钥</el-button></div>
    <template v-else>
      <code :id="id">{{ newKey.key }}</code>
      <div>
        <el-button @click="downloadKey">下载密钥文件</el-button><el-button @click="copyText(newKey.key)">复制</el-button>
        <span class="hint number-of">编号 {{ newKey.number }}</span>
      </div>
      <el-checkbox v-model="isKeyStored">我已将密钥保存在该服务器之外</el-checkbox>
    </template>
  </FormField>
</template>

<style scoped>
code { padding: var(--gap-3); background: var(--accent-soft); color: var(--ink); font-family: var(--mono); word-break: break-all; user-select: all; }
.number-of { margin-left: var(--gap-3); }
</style>
