<script setup lang="ts">
import { reactive } from 'vue'
import FormField from '@/ui/FormField.vue'

/** Records a refusal to sign, with its reason and witness (办法30 art 28). */
defineProps<{ busy: boolean }>()
const emit = defineEmits<{ noted: [refusal: { reason: string, witness: string }] }>()
const refusal = reactive({ reason: '', witness: '' })
</script>

<template>
  <FormField v-slot="{ id }" field="reason" label="拒绝签名的情况" required><el-input :id="id" v-model="refusal.reason" type="textarea" :rows="2" /></FormField>
  <FormField v-slot="{ id }" field="witness" label="见证人" required hint="如无见证人，请填写录像情况。"><el-input :id="id" v-model="refusal.witness" /></FormField>
  <div>
    <el-button type="primary" size="large" :loading="busy" :disabled="!refusal.reason.trim() || !refusal.witness.trim()" @click="emit('noted', refusal)">
      记录拒签
    </el-button>
  </div>
</template>
