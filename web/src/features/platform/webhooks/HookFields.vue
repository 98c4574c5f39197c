<script setup lang="ts">
import type { Schemas } from '@/api/served'
import FormField from '@/ui/FormField.vue'

/** Fields for a webhook's URL and the kinds of event sent to it. */
defineProps<{ offered: readonly Schemas['WebhookEndpointsKind'][] }>()
const url = defineModel<string>('url', { required: true })
const kinds = defineModel<string[]>('kinds', { required: true })
const example = '例如：https://data.example.gov.cn/qingjian/events'
</script>

<template>
  <FormField v-slot="{ id }" field="url" label="接收地址" required hint="须是加密的公网地址；内网的地址请运维人员先列入允许推送的网段。">
    <el-input :id="id" v-model="url" maxlength="500" :placeholder="example" />
  </FormField>
  <FormField field="kinds" label="事件" required hint="只列出接口密钥有权查看的。推送只含编号、类别、状态、地区、时间和链接，不含名称和内容。">
    <el-checkbox-group v-model="kinds" class="kinds" aria-label="事件">
      <el-checkbox v-for="kind in offered" :key="kind.code" :value="kind.code">{{ kind.word }}</el-checkbox>
    </el-checkbox-group>
  </FormField>
</template>

<style scoped>
.kinds { display: grid; grid-template-columns: repeat(auto-fill, minmax(150px, 1fr)); }
.kinds .el-checkbox { margin: 0; }
</style>
