<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Schemas } from '@/api/served'
import RequestForm from '@/ui/RequestForm.vue'
import { plainText } from '@/ui/format'

/** Sets the evaluation purpose of the given sites, skipping sites that cannot have a purpose. */
const props = defineProps<{ sites: readonly Schemas['ListSitesRow'][] }>()
const emit = defineEmits<{ done: [] }>()
const open = ref(false)
const eligibleSites = computed(() => props.sites.filter(site => site.purpose))
</script>

<template>
  <el-button :disabled="!eligibleSites.length" @click="open = true">设定评价用途</el-button>
  <RequestForm v-model:open="open" path="/api/sites/purposes"
    :title="`设定${eligibleSites.length === 1 ? plainText(eligibleSites[0]!.name) : ` ${eligibleSites.length} 个点位`}的评价用途`"
    verb="设定" next="排名立即重算，已签发的通报不变。" :extra-body="{ siteIds: eligibleSites.map(site => site.id) }" @done="emit('done')">
    <p v-if="eligibleSites.length < sites.length" class="hint">另有 {{ sites.length - eligibleSites.length }} 个不是生态环境部门的空气站或地表水断面，不作改动。</p>
  </RequestForm>
</template>
