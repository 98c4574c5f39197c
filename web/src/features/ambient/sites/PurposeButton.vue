<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Schemas } from '@/api/served'
import RequestForm from '@/ui/RequestForm.vue'
import { plainText } from '@/ui/format'

/** Sets the purpose of those of some sites that can have one. */
const props = defineProps<{ sites: readonly Schemas['ListSitesRow'][] }>()
const emit = defineEmits<{ done: [] }>()
const open = ref(false)
const meant = computed(() => props.sites.filter(site => site.purpose))
</script>

<template>
  <el-button :disabled="!meant.length" @click="open = true">设定评价用途</el-button>
  <RequestForm v-model:open="open" path="/api/sites/purposes" :title="`设定${meant.length === 1 ? plainText(meant[0]!.name) : ` ${meant.length} 个点位`}的评价用途`"
    verb="设定" next="排名立即重算，已签发的通报不变。" :along="{ siteIds: meant.map(site => site.id) }" @done="emit('done')">
    <p v-if="meant.length < sites.length" class="hint">另有 {{ sites.length - meant.length }} 个不是生态环境部门的空气站或者地表水断面，不改动。</p>
  </RequestForm>
</template>
