<script setup lang="ts">
import { call, keep } from '@/api/client'
import type { Schemas } from '@/api/served'
import { copyText } from '@/ui/copyText'
import FormField from '@/ui/FormField.vue'
import { perform } from '@/ui/feedback'

/** Has the server make a key and shows it, this once. It is in force only when the form is saved. */
const made = defineModel<Schemas['BackupSettingsMadeKey'] | undefined>({ required: true })
const kept = defineModel<boolean>('kept', { required: true })

async function make() {
  made.value = await perform(() => call('POST', '/api/settings/backup/key'))
  kept.value = false
}
const save = () => keep(new Blob([`${made.value!.key}\n`], { type: 'application/octet-stream' }), `qingjian-backup-${made.value!.number}.key`)
</script>

<template>
  <FormField v-slot="{ id }" field="key" label="备份密钥" required hint="备份都用它加密。它只显示这一次；服务器损坏后，没有它就无法恢复，也无法补发。">
    <div v-if="!made"><el-button @click="make">生成密钥</el-button></div>
    <template v-else>
      <code :id="id">{{ made.key }}</code>
      <div>
        <el-button @click="save">下载密钥文件</el-button><el-button @click="copyText(made.key)">复制</el-button>
        <span class="hint number-of">编号 {{ made.number }}</span>
      </div>
      <el-checkbox v-model="kept">我已把密钥保存在这台服务器之外</el-checkbox>
    </template>
  </FormField>
</template>

<style scoped>
code { padding: var(--gap-3); background: var(--accent-soft); color: var(--ink); font-family: var(--mono); word-break: break-all; user-select: all; }
.number-of { margin-left: var(--gap-3); }
</style>
